package io.heliograph.query.series;

import static io.heliograph.metricstore.span.SpanSteps.STEP_NANOS;

import io.grpc.Status;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.copy.SeriesCopyBatch;
import io.heliograph.metricstore.read.SeriesCopier;
import io.heliograph.metricstore.read.SeriesOwnership;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardStream;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** See {@link Metrics#scanSteps}. Immutable. */
record SpanStepReads(Filter filter, TimeRange steps, boolean needsClosedSteps) {

  /**
   * @param incomplete the starts of steps; only in the last message
   */
  record Message(Optional<SeriesCopyBatch> batch, List<Long> incomplete) {}

  static final ShardStream<SpanStepReads, Message> COPY =
      ShardStream.of(
          "metrics.steps",
          SpanStepReads.class,
          Message.class,
          (shard, call, request, sink) -> request.copy(shard.metrics(), call, sink));

  SortedSet<Long> scan(Shards shards, Call call, Consumer<SeriesScan> reader) {
    SortedSet<Long> incomplete = new TreeSet<>();
    StoredMetrics all = shards.local().metrics();
    if (!shards.isSingle()) {
      SeriesCopies copies = new SeriesCopies(call.budget());
      shards.forEach(
          call,
          shards.numbers().stream().filter(shard -> shard != shards.local().number()).toList(),
          COPY,
          _ -> this,
          message -> {
            message.value().batch.ifPresent(copies::add);
            incomplete.addAll(message.value().incomplete);
          });
      all = all.with(SeriesOwnership.ALL, Optional.of(copies));
    }
    incomplete.addAll(scan(all, call, reader));
    return incomplete;
  }

  private void copy(MetricStore store, Call call, ShardStream.Sink<Message> sink) {
    // Another replica may have reported the steps as closed.
    if (needsClosedSteps
        && SpanStepEnds.Progress.of(store).end(call.tenant()) < steps.endUnixNanos()) {
      throw Status.UNAVAILABLE
          .withDescription("the replica has not yet counted the spans of all requested steps")
          .asRuntimeException();
    }
    List<Long> incomplete =
        scan(
            store,
            call,
            scan -> {
              SeriesCopier copier =
                  scan.copier(batch -> sink.send(new Message(Optional.of(batch), List.of())));
              scan.select(filter).forEach(series -> copier.add(series, CopyDetail.POINTS));
              copier.flush();
            });
    sink.send(new Message(Optional.empty(), incomplete));
  }

  /** Runs the reader, and returns the starts of the steps that may have lost data. */
  private List<Long> scan(StoredMetrics series, Call call, Consumer<SeriesScan> reader) {
    try (SeriesScan scan = open(series, call, steps.startUnixNanos(), steps.endUnixNanos())) {
      List<Warning> known = scan.statistics().warnings();
      scan.readForDetection();
      reader.accept(scan);
      // Errors during the read have no time range of their own.
      boolean hasReadErrors = !known.containsAll(scan.statistics().warnings());
      if (known.isEmpty() && !hasReadErrors) {
        return List.of();
      }
      long first = Math.ceilDiv(steps.startUnixNanos(), STEP_NANOS) * STEP_NANOS;
      return LongStream.iterate(first, steps::contains, start -> start + STEP_NANOS)
          .filter(start -> hasReadErrors || hasWarnings(series, call, start))
          .boxed()
          .toList();
    }
  }

  /** Checks a single step, so that the result does not depend on how many are read at once. */
  private static boolean hasWarnings(StoredMetrics series, Call call, long startUnixNanos) {
    try (SeriesScan scan = open(series, call, startUnixNanos, startUnixNanos + STEP_NANOS)) {
      return !scan.statistics().warnings().isEmpty();
    }
  }

  private static SeriesScan open(
      StoredMetrics series, Call call, long startUnixNanos, long endUnixNanos) {
    // A point's timestamp is the end of its step.
    return series.scanSeries(call.scope(), startUnixNanos + 1, endUnixNanos + 1, call.budget());
  }
}

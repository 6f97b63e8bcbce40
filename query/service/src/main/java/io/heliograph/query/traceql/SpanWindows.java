package io.heliograph.query.traceql;

import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.storage.LogEnds;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.tracestore.search.EndedSpanScan;
import io.heliograph.tracestore.search.SpanScan.Extent;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** Evaluates TraceQL metrics queries over windows of span end times. Thread-safe. */
public final class SpanWindows {

  record Scan(String query, MetricSteps windows, EndedSpanScan.Late late) {}

  record Scanned(PartialSeries series, EndedSpanScan.Outcome outcome) {}

  private static final ShardCall<Scan, Scanned> SCAN =
      ShardCall.of(
          "traces.windows", Scan.class, Scanned.class, PartialSeries.CODECS, SpanWindows::scan);

  public static final List<ShardMethod> SHARD_METHODS = List.of(SCAN);

  private final Shards shards;

  public SpanWindows(Shards shards) {
    this.shards = shards;
  }

  /**
   * One series.
   *
   * @param values one per window, NaN where there is none; must not be modified
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Values(List<KeyValue> labels, double[] values) {}

  /**
   * The series, with the warnings of the scan.
   *
   * @param seen the frames of each shard that the scan saw
   */
  public record Result(List<Values> series, List<String> warnings, LogEnds seen) {}

  /**
   * Evaluates a query.
   *
   * @param windows made by {@link MetricSteps#windows}
   * @param late returns, for a shard number, the spans that count in the first window although they
   *     ended before it
   */
  public Result evaluate(
      Call call, String text, MetricSteps windows, IntFunction<EndedSpanScan.Late> late) {
    List<PartialSeries> partials = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    LogEnds seen = LogEnds.NONE;
    for (Partial<Scanned> scanned :
        shards
            .on(call, shards.numbers(), SCAN, shard -> new Scan(text, windows, late.apply(shard)))
            .list()) {
      EndedSpanScan.Outcome outcome = scanned.value().outcome();
      partials.add(scanned.value().series());
      warnings.addAll(outcome.read().warnings());
      seen = seen.reaching(new LogPosition(scanned.shard(), outcome.logOffset()));
    }
    List<Values> series =
        PartialSeries.merge(partials, () -> compile(text, windows).accumulator(call.budget()))
            .series()
            .stream()
            .map(one ->
                new Values(one.labels().stream().map(FieldMessages::label).toList(), one.values()))
            .toList();
    return new Result(series, List.copyOf(warnings), seen);
  }

  private static SpanSeriesQuery compile(String text, MetricSteps windows) {
    return SpanSeriesQuery.compile(Queries.metrics(text), windows, 0);
  }

  private static Scanned scan(LocalShard shard, Call call, Scan request) {
    MetricSteps windows = request.windows();
    SpanSeriesQuery query = compile(request.query(), windows);
    // A window includes its end and excludes its start.
    TimeRange ends =
        new TimeRange(windows.unixNanos(0) - windows.windowNanos() + 1, windows.endUnixNanos() + 1);
    Extent extent = query.needsWholeTraces() ? Extent.TRACES : Extent.SPANS;
    var aggregation = SpanAccumulator.aggregation(query, call.budget());
    EndedSpanScan.Outcome outcome =
        ShardCopySources.forScans(shard, call)
            .aggregateEnded(
                call.tenant(),
                new EndedSpanScan(ends, request.late(), query.countedSpans(), extent),
                call.budget(),
                aggregation);
    return new Scanned(aggregation.merged().result(), outcome);
  }
}

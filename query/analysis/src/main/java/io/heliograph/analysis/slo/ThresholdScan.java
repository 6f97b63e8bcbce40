package io.heliograph.analysis.slo;

import static io.heliograph.analysis.slo.EventQueries.NANOS_PER_MILLI;
import static io.heliograph.metricstore.span.SpanSteps.STEP_NANOS;

import io.heliograph.analysis.slo.objective.LatencyThreshold;
import io.heliograph.analysis.slo.objective.RequestSelection;
import io.heliograph.analysis.slo.objective.ThresholdBucket;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.RequestRule;
import io.heliograph.tracestore.join.SplitRequests;
import io.heliograph.tracestore.page.KeyedRows;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.search.EndedSpanScan;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.wire.trace.SpanEntry;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Counts the stored spans of a {@link ThresholdBucket} on either side of the threshold. It takes
 * requests, weights and batches from the code of the Services page, and steps from span metrics.
 * Confined to one thread.
 */
final class ThresholdScan implements Accumulator<SpanRows, ThresholdScan> {

  /**
   * @param kinds OTLP's numbers; empty for the service's requests
   * @param isJoined whether to look for the parents of spans in other pages
   */
  record Request(
      String service,
      String operation,
      List<Integer> kinds,
      String environment,
      long thresholdNanos,
      long startUnixNanos,
      long stepNanos,
      int steps,
      boolean isJoined) {}

  /** The weighted counts of each step. */
  @SuppressWarnings("ArrayRecordComponent")
  record Result(double[] good, double[] bad, ReadOutcome outcome) {}

  static final ShardCall<Request, Result> SCAN =
      ShardCall.of("slo.threshold", Request.class, Result.class, ThresholdScan::scan);

  private final Request request;
  private final long lowerNanos;
  private final long upperNanos;
  private final double[] good;
  private final double[] bad;

  private ThresholdScan(Request request) {
    LatencyThreshold threshold = new LatencyThreshold(request.thresholdNanos);
    this.request = request;
    this.lowerNanos = threshold.lowerNanos();
    this.upperNanos = threshold.upperNanos();
    this.good = new double[request.steps];
    this.bad = new double[request.steps];
  }

  /** The result of each shard. */
  static List<Result> run(
      Shards shards, ThresholdBucket bucket, CountedSteps steps, boolean isJoined) {
    RequestSelection requests = bucket.requests();
    Request request =
        new Request(
            requests.service(),
            requests.operation(),
            requests.kindNumbers(),
            requests.environment(),
            bucket.threshold().nanos(),
            steps.start() * NANOS_PER_MILLI,
            steps.step() * NANOS_PER_MILLI,
            steps.count(),
            isJoined);
    return shards.all(steps.call(), SCAN, request).values();
  }

  private static Result scan(LocalShard shard, Call call, Request request) {
    // A span that ends at 12:00:07 is in the point of 12:00:10, and so in the ranges with that
    // time.
    long end = request.startUnixNanos + request.steps * request.stepNanos;
    TimeRange ends = new TimeRange(stepStart(request.startUnixNanos), stepStart(end));
    Filter filter =
        Filter.and(
            Filter.ofServices(List.of(request.service)),
            Filter.compare(
                Field.intrinsic(SpanField.DURATION.label()),
                Filter.Comparison.GREATER,
                new Value.Int(new LatencyThreshold(request.thresholdNanos).lowerNanos())));
    EndedSpanScan scan =
        new EndedSpanScan(ends, EndedSpanScan.Late.NONE, filter, SpanScan.Extent.SPANS);
    Aggregation<SpanRows, ThresholdScan> counts =
        new Aggregation<>(() -> new ThresholdScan(request));
    ThresholdScan corrections = new ThresholdScan(request);
    SplitRequests split =
        new SplitRequests(
            new TimeRange(ends.startUnixNanos() - corrections.upperNanos, ends.endUnixNanos()),
            filter,
            (key, span) -> {
              if (key.isVisibleIn(call.scope().services())
                  && corrections.selection(List.of(key)).test(key)) {
                corrections.count(span, span.nanos());
              }
            });
    ReadOutcome outcome =
        request.isJoined
            ? shard.traces().aggregateEnded(call.scope(), scan, call.budget(), counts, split)
            : shard.traces().aggregateEnded(call.scope(), scan, call.budget(), counts).read();
    ThresholdScan merged = counts.merged();
    merged.merge(corrections);
    return new Result(merged.good, merged.bad, outcome);
  }

  private static long stepStart(long unixNanos) {
    return Math.floorDiv(unixNanos, STEP_NANOS) * STEP_NANOS;
  }

  @Override
  public void add(SpanRows rows) {
    SpanPage page = rows.page();
    LongColumn durations = page.durations();
    KeyedRows<RedKey.Spans> operations = new PageSums(page).operations(RowSet.all(page.rowCount()));
    for (List<PageCall> spans : operations.byKey(selection(operations.keys())).values()) {
      for (PageCall span : spans) {
        if (rows.inRange().contains(span.row())) {
          count(span, Math.max(0, durations.at(span.row())));
        }
      }
    }
  }

  /**
   * @param durationNanos that of the whole span, also if it is a batch of messages
   */
  private void count(PageCall span, long durationNanos) {
    long point = stepStart(span.startUnixNanos() + durationNanos) + STEP_NANOS;
    long step = Math.ceilDiv(point - request.startUnixNanos, request.stepNanos) - 1;
    if (span.nanos() > lowerNanos
        && span.nanos() <= upperNanos
        && step >= 0
        && step < request.steps) {
      (span.nanos() > request.thresholdNanos ? bad : good)[(int) step] += span.weight();
    }
  }

  /** The same spans as the selectors of {@link RequestSelection}. */
  private Predicate<RedKey.Spans> selection(List<RedKey.Spans> keys) {
    Predicate<RedKey.Spans> isOfService =
        key ->
            key.serviceId().isSelectedBy(request.service)
                && (request.environment.isEmpty() || request.environment.equals(key.environment()));
    Predicate<RedKey.Spans> isCounted =
        request.kinds.isEmpty()
            ? RequestRule.requests(keys.stream().filter(isOfService).toList(), false)
                .or(key -> !request.operation.isEmpty() && SpanEntry.isIncoming(key.kind()))
            : key -> request.kinds.contains(key.kind());
    return isOfService
        .and(key -> request.operation.isEmpty() || request.operation.equals(key.name().utf8()))
        .and(isCounted);
  }

  @Override
  public void merge(ThresholdScan other) {
    Arrays.setAll(good, step -> good[step] + other.good[step]);
    Arrays.setAll(bad, step -> bad[step] + other.bad[step]);
  }
}

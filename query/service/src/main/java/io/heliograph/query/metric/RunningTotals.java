package io.heliograph.query.metric;

import io.heliograph.api.v1.QueriedHistogram;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.api.v1.ReadSamplesResponse;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import io.heliograph.query.cache.CachedPromql;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.Expressions;
import io.heliograph.query.promql.PromqlMessages;
import io.heliograph.query.promql.SampleReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Presents delta series as counters, for a Prometheus that scrapes them. Thread-safe.
 *
 * <p>Prometheus takes every decrease for a reset, and then counts the whole new value. A sum of all
 * stored deltas would decrease when the oldest expire, and a sum in memory would differ between
 * servers. The total is therefore the sum since the start of the UTC day.
 *
 * <p>A reset loses the events after the last scrape before it. So a day's total stays for a moment
 * after midnight. Example: a series counts one event per second. Scrapes at 23:59:30, 00:00:30 and
 * 00:01:30 get 86,370, 86,400 and 90, which is an increase of 120.
 *
 * <p>The sums come from a range query, so that the result cache has all but its newest steps.
 */
final class RunningTotals {

  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();
  private static final long STEP_NANOS = Duration.ofMinutes(30).toNanos();
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Prometheus's default scrape interval, and the delay of span metrics. */
  private static final long DAY_END_NANOS = Duration.ofSeconds(90).toNanos();

  private final CachedPromql promql;
  private final PeakTotals peaks;

  RunningTotals(CachedPromql promql, PeakTotals peaks) {
    this.promql = promql;
    this.peaks = peaks;
  }

  /** The totals of the selected delta series at the end of the request's range. */
  ReadSamplesResponse read(Call call, ReadSamplesRequest request) {
    long time = (request.getRange().getEndUnixNano() - 1) / NANOS_PER_MILLI * NANOS_PER_MILLI;
    long day = Math.max(0, time - DAY_END_NANOS) / DAY_NANOS * DAY_NANOS;
    long end = Math.min(day + DAY_NANOS, (time / STEP_NANOS + 1) * STEP_NANOS);
    List<QueriedSeries> totals = new ArrayList<>();
    List<QueriedSeries> today = new ArrayList<>();
    List<Warning> warnings = new ArrayList<>();
    for (String selector : request.getSelectorsList()) {
      String deltas = Expressions.ofDeltas(selector);
      // A series without events today must be 0, or Prometheus would not count its next ones.
      promql
          .query(call, sums(deltas, DAY_NANOS).setStartUnixNano(day).build())
          .getSeriesList()
          .forEach(series -> totals.add(total(series, day, time)));
      QueryResponse sums =
          promql.query(
              call,
              sums(deltas, STEP_NANOS)
                  .setStartUnixNano(day)
                  .setEndUnixNano(end)
                  .setStepNanos(STEP_NANOS)
                  .build());
      sums.getSeriesList().forEach(series -> today.add(total(series, day, time)));
      // A gap of hours ago must not fail a scrape that has no deltas.
      if (!totals.isEmpty() || !today.isEmpty()) {
        warnings.addAll(ApiWarnings.of(sums));
      }
    }
    totals.addAll(today);
    call.shards().readsFrom(() -> totals.isEmpty() ? request.getRange().getStartUnixNano() : day);
    warnings.removeIf(WarningKind.ANNOTATION::matches);
    ReadSamplesResponse sums = SampleReads.merge(List.of(SampleReads.response(totals, warnings)));
    return peaks.hold(call, request.getSelectorsList(), day, sums);
  }

  /** {@code label_replace} restores the name that {@code sum_over_time} drops. */
  private static QueryRequest.Builder sums(String selector, long rangeNanos) {
    return QueryRequest.newBuilder()
        .setQuery(
            "label_replace(sum_over_time(%s[%dms]), \"__name__\", \"$1\", \"__name__\", \"(.+)\")"
                .formatted(selector, rangeNanos / NANOS_PER_MILLI))
        .setNativeBuckets(true);
  }

  /** Adds up the steps after {@code day}. */
  private static QueriedSeries total(QueriedSeries steps, long day, long time) {
    QueriedSeries.Builder total = QueriedSeries.newBuilder().putAllLabels(steps.getLabelsMap());
    if (steps.getHistogramsCount() == 0) {
      double sum = 0;
      for (int step = 0; step < steps.getValuesCount(); step++) {
        sum += steps.getTimesUnixNano(step) > day ? steps.getValues(step) : 0;
      }
      return total.addTimesUnixNano(time).addValues(sum).build();
    }
    FloatHistogram newest = PromqlMessages.histogram(steps.getHistogramsList().getLast());
    HistogramSum sum = new HistogramSum(newest.times(0));
    for (QueriedHistogram step : steps.getHistogramsList()) {
      FloatHistogram histogram = PromqlMessages.histogram(step);
      if (step.getTimeUnixNano() > day && sum.accepts(histogram)) {
        var _ = sum.add(histogram);
      }
    }
    return total
        .addHistograms(
            PromqlMessages.withNativeBuckets(
                time, sum.total().withResetHint(CounterResetHint.UNKNOWN)))
        .build();
  }
}

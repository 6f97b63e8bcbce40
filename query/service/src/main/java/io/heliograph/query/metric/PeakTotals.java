package io.heliograph.query.metric;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import io.heliograph.api.v1.QueriedHistogram;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.ReadSamplesResponse;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.range.RangeEvaluation;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.admin.ShardStatuses;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.PromqlMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the {@link RunningTotals} of span metrics from falling. Thread-safe.
 *
 * <p>Span metrics retract a span if a later one shows that it belongs to another series. A total
 * then falls from 1,000 to 999, which Prometheus would count as a reset and 999 new requests. So it
 * gets 1,000 again, until new spans have passed that peak.
 *
 * <p>Another server behind the same address may not have returned the peak, and the scrapes would
 * alternate between 1,000 and 999. A server of a cluster therefore omits the series meanwhile.
 */
final class PeakTotals {

  private static final int NUMBER_BYTES = 80;

  private record Key(TenantScope scope, List<String> selectors, long day) {}

  /** The greatest totals that a scrape has returned, by the hash of their labels. */
  private record Peaks(Map<Long, Double> numbers, Map<Long, FloatHistogram> histograms) {

    long sizeBytes() {
      return NUMBER_BYTES * (1L + numbers.size() + histograms.size())
          + histograms.values().stream().mapToLong(FloatHistogram::sizeBytes).sum();
    }

    QueriedSeries raise(QueriedSeries total) {
      Labels labels = Labels.of(total.getLabelsMap());
      String name = labels.metricName();
      boolean isNumber = total.getValuesCount() > 0;
      if (!name.startsWith(SpanShares.NAME_PREFIX)
          || (isNumber && !RangeEvaluation.isCounterName(name))) {
        return total;
      }
      if (isNumber) {
        double peak = numbers.merge(labels.stableHash(), total.getValues(0), Math::max);
        return total.toBuilder().setValues(0, peak).build();
      }
      QueriedHistogram sum = total.getHistograms(0);
      FloatHistogram peak =
          histograms.merge(
              labels.stableHash(), PromqlMessages.histogram(sum), (old, now) -> now.atLeast(old));
      return total.toBuilder()
          .setHistograms(0, PromqlMessages.withNativeBuckets(sum.getTimeUnixNano(), peak))
          .build();
    }
  }

  private final ShardStatuses status;
  private final Cache<Key, Peaks> scrapes =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(ProcessBudget.OF_THIS_PROCESS.heapBytes() / 32)
          .weigher((Key key, Peaks peaks) ->
              Ints.saturatedCast(peaks.sizeBytes() + 2L * key.selectors.toString().length()))
          .expireAfterAccess(Duration.ofDays(1))
          .softValues()
          .build();

  PeakTotals(ShardStatuses status) {
    this.status = status;
  }

  /** Replaces each total of a day that has fallen since a scrape with the same selectors. */
  ReadSamplesResponse hold(Call call, List<String> selectors, long day, ReadSamplesResponse sums) {
    List<QueriedSeries> held = raise(new Key(call.scope(), selectors, day), sums.getSeriesList());
    boolean omits = !held.equals(sums.getSeriesList()) && status.hasPeers(call.tenant());
    ReadSamplesResponse.Builder response = sums.toBuilder().clearSeries();
    for (int i = 0; i < held.size(); i++) {
      if (!omits || held.get(i).equals(sums.getSeries(i))) {
        response.addSeries(held.get(i));
      }
    }
    return response.build();
  }

  private List<QueriedSeries> raise(Key key, List<QueriedSeries> totals) {
    List<QueriedSeries> raised = new ArrayList<>();
    scrapes
        .asMap()
        .compute(
            key,
            (_, known) -> {
              Peaks peaks = known != null ? known : new Peaks(new HashMap<>(), new HashMap<>());
              totals.forEach(total -> raised.add(peaks.raise(total)));
              // A cache weighs an entry again only if it is another object.
              return new Peaks(peaks.numbers, peaks.histograms);
            });
    return raised;
  }
}

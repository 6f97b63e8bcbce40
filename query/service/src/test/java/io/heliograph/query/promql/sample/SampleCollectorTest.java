package io.heliograph.query.promql.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.wire.metric.HistogramFlags;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SampleCollectorTest {

  /** During a migration, Prometheus and Heliograph can both record the same rate. */
  @Test
  void gaugeHistogramsOfTwoSenders_areNotSummedLikeCounters() {
    assertThat(ofTwoSenders(0).counters()).hasSize(2);
    assertThat(ofTwoSenders(HistogramFlags.GAUGE).counters()).isEmpty();
  }

  private static StoredSeries ofTwoSenders(int flags) {
    Metric metric =
        new Metric("wait", "", "", MetricType.EXPONENTIAL_HISTOGRAM, 2, false, OtlpBytes.EMPTY);
    SampleCollector samples = new SampleCollector(metric);
    for (int sender = 0; sender < 2; sender++) {
      SeriesPoints.Builder builder = new SeriesPoints.Builder(PointShape.EXPONENTIAL_HISTOGRAM, 3);
      for (int point = 1; point <= 3; point++) {
        builder.point((10L * point + sender) * 1_000_000_000, 0, flags).scalar(1, 9 - sender);
      }
      SeriesPoints points = builder.build();
      samples.add(SeriesPart.of(metric, points, Set.of("")).getFirst(), points, sender);
    }
    return samples.series(Labels.of(Map.of()));
  }
}

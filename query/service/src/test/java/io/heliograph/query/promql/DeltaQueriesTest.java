package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.deltas;
import static io.heliograph.query.promql.MetricQueries.nanos;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests delta counters and histograms, as serverless functions and browsers send them. */
class DeltaQueriesTest {

  private final MetricQueries queries = new MetricQueries();

  @AfterEach
  void close() {
    queries.close();
  }

  private void sendOrders() {
    queries.send(
        attributes("service.instance.id", "a"),
        deltas("orders", point(210, 200, 1), point(110, 100, 2), point(60, 50, 3)));
    queries.send(
        attributes("service.instance.id", "b"),
        deltas("orders", point(110, 100, 2), point(40, 30, 4)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[5m]", "[1h]", "[1h] anchored", "[1h] smoothed", "[3h]"})
  void increase_equalsTheCountedTotal(String range) {
    sendOrders();
    assertThat(queries.runQuery("sum(increase(orders_total" + range + "))"))
        .isEqualTo(Map.of("{}", 12.0));
  }

  @Test
  void rate_isTheIncreaseDividedByTheLengthOfTheRange() {
    sendOrders();
    assertThat(queries.runQuery("sum(rate(orders_total[5m]))")).isEqualTo(Map.of("{}", 12.0 / 300));
  }

  @Test
  void seriesOfOnePoint_hasAnIncrease() {
    queries.send(attributes(), deltas("mails", point(130, 120, 3)));
    assertThat(queries.runQuery("increase(mails_total[5m])")).isEqualTo(Map.of("{}", 3.0));
    assertThat(queries.runQuery("increase(mails_total[1m])")).isEmpty();
  }

  /** A delta that straddles the start of a range counts only in the range where it ends. */
  @Test
  void neighbouringRanges_addUp() {
    queries.send(attributes(), deltas("mails", point(90, 30, 6), point(30, 0, 1)));
    assertThat(queries.runQuery("increase(mails_total[1m])")).isEqualTo(Map.of("{}", 7.0));
    assertThat(queries.runQuery("increase(mails_total[1m] offset 1m)")).isEmpty();
    assertThat(queries.runQuery("increase(mails_total[1m] smoothed)")).isEqualTo(Map.of("{}", 4.0));
    assertThat(queries.runQuery("increase(mails_total[1m] smoothed offset 1m)"))
        .isEqualTo(Map.of("{}", 3.0));
  }

  @Test
  void histograms_areAddedUp() {
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
    for (long time : List.of(200, 100, 50)) {
      histogram.addDataPoints(
          HistogramDataPoint.newBuilder()
              .setStartTimeUnixNano(nanos(time + 5))
              .setTimeUnixNano(nanos(time))
              .setCount(2)
              .setSum(3)
              .addExplicitBounds(1)
              .addBucketCounts(1)
              .addBucketCounts(1));
    }
    queries.send(attributes(), Metric.newBuilder().setName("load").setHistogram(histogram).build());
    assertThat(queries.runQuery("increase(load_count[5m])")).isEqualTo(Map.of("{}", 6.0));
    assertThat(queries.runQuery("increase(load_bucket{le=\"1\"}[5m])"))
        .isEqualTo(Map.of("{le=\"1\"}", 3.0));
    assertThat(queries.runQuery("histogram_count(increase(load[5m]))"))
        .isEqualTo(Map.of("{}", 6.0));
    assertThat(queries.runQuery("histogram_sum(rate(load[5m]))"))
        .isEqualTo(Map.of("{}", 9.0 / 300));
  }
}

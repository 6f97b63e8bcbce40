package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.counter;
import static io.heliograph.query.promql.MetricQueries.gauge;
import static io.heliograph.query.promql.MetricQueries.nanos;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.StepValues;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A series appears with a value above 0. Times are seconds ago, and exports a minute apart. */
class FirstEventsTest {

  private static final List<KeyValue> PROCESS = attributes("service.instance.id", "a");
  private static final long START = 5 * 3600;
  private static final long UNKNOWN = nanos(0) / 1_000_000_000;
  private static final String ERRORS = "requests_total{code='500'}";

  private final MetricQueries queries = new MetricQueries();

  @AfterEach
  void close() {
    queries.close();
  }

  private static LongStream exports(long first, long last) {
    return LongStream.iterate(first, ago -> ago >= last, ago -> ago - 60);
  }

  private static NumberDataPoint[] points(
      long start, long first, long last, double value, String code) {
    return exports(first, last)
        .mapToObj(ago -> point(start, ago, value, "code", code))
        .toArray(NumberDataPoint[]::new);
  }

  private void send(long start, long first, long last, double value, String code) {
    queries.send(PROCESS, counter("requests", points(start, first, last, value, code)));
  }

  private double value(String query) {
    return queries.runQuery("sum(" + query + ")").getOrDefault("{}", Double.NaN);
  }

  private double errors() {
    return value("increase(" + ERRORS + "[10m] anchored)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void seriesThatEarlierExportsLacked_countsFromZero(boolean isInBlocks) {
    send(START, 1800, 360, 7, "200");
    if (isInBlocks) {
      queries.store.checkpoint();
    }
    send(START, 300, 0, 7, "200");
    send(START, 300, 0, 50, "500");

    assertThat(errors()).isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[10m])")).isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[3h])")).as("on summaries").isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[2m] offset 5m)")).as("one sample").isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[4m])")).isZero();
    assertThat(value("resets(" + ERRORS + "[10m])")).isZero();
    assertThat(value("count_over_time(" + ERRORS + "[10m])")).isEqualTo(6);
  }

  @Test
  void step_hasTheSameValueInEveryRange() {
    send(START, 1800, 0, 7, "200");
    send(START, 600, 0, 50, "500");

    assertSameInEveryRange("3m", 900, 20);
  }

  /** Compares each step of a range query with an instant query. */
  private void assertSameInEveryRange(String window, long first, long interval) {
    String query = "sum(increase(%s[%s])) or vector(0)".formatted(ERRORS, window);
    EvaluationSteps steps =
        EvaluationSteps.between(nanos(first) / 1_000_000, nanos(0) / 1_000_000, 1_000 * interval);
    StepValues values = queries.runQuery(query, steps).getFirst().values();
    for (int step = 0; step < values.steps(); step++) {
      long ago = first - interval * step;
      assertThat(queries.runQuery(query, ago).get("{}"))
          .as("%s, %d s ago", window, ago)
          .isEqualTo(values.floatAt(step));
    }
  }

  @Test
  void firstValue_countsInEveryRange_ifTheNextExportsAreLost() {
    send(START, 1800, 0, 7, "200");
    send(START, 600, 600, 50, "500");
    send(START, 360, 0, 50, "500");

    assertSameInEveryRange("6m", 900, 20);
    assertThat(value("increase(" + ERRORS + "[6m] offset 6m)")).isEqualTo(50);
  }

  @Test
  void firstValue_countsInEveryRange_ifTheStepsAreFarApart() {
    send(1500, 1440, 0, 7, "200");
    send(1500, 1200, 0, 50, "500");

    assertSameInEveryRange("2m", 2400, 1200);
  }

  @Test
  void firstValue_countsInEveryRange_ifItsWitnessBeginsAGeneration() {
    queries.send(PROCESS, counter("other", points(START, 1800, 420, 7, "")));
    queries.pass(Duration.ofHours(2));
    queries.send(PROCESS, counter("other", points(START, 360, 0, 7, "")));
    send(START, 300, 0, 50, "500");

    assertSameInEveryRange("2m", 900, 20);
    assertThat(value("increase(" + ERRORS + "[2m] offset 280s)")).isEqualTo(50);
  }

  @Test
  void seriesThatReturnsAfterADay_hasTheSameValueInEveryRange() {
    long day = Duration.ofDays(1).toSeconds();
    send(UNKNOWN, day + 3600, day + 3000, 30, "500");
    queries.pass(Duration.ofHours(2));
    send(UNKNOWN, 1800, 0, 7, "200");
    send(UNKNOWN, 120, 0, 50, "500");

    assertSameInEveryRange("5m", day + 3600, 1800);
    assertSameInEveryRange("2h", day + 3600, 3600);
    assertSameInEveryRange("1470m", 7200, 3600);
    assertThat(value("increase(" + ERRORS + "[5m])")).isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[2d] anchored)")).as("no reset").isEqualTo(20);
  }

  @Test
  void histogram_countsFromZeroInEachPart_withAnotherMetricAsWitness() {
    send(START - 2, 1800, 0, 7, "200");
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    exports(300, 0)
        .forEach(ago ->
            histogram.addDataPoints(
                HistogramDataPoint.newBuilder()
                    .setStartTimeUnixNano(nanos(START))
                    .setTimeUnixNano(nanos(ago))
                    .setCount(50)
                    .setSum(80)
                    .addExplicitBounds(1)
                    .addAllBucketCounts(List.of(20L, 30L))));
    queries.send(PROCESS, Metric.newBuilder().setName("wait").setHistogram(histogram).build());

    assertThat(value("increase(wait_count[10m])")).isEqualTo(50);
    assertThat(value("increase(wait_sum[10m] anchored)")).isEqualTo(80);
    assertThat(value("increase(wait_bucket{le='1'}[10m])")).isEqualTo(20);
    assertThat(value("histogram_count(increase(wait[10m]))")).isEqualTo(50);
  }

  @Test
  void seriesThatReturnsAfterARestart_countsFromZero() {
    send(START, 14_400, 10_800, 7, "200");
    send(START, 14_400, 10_800, 30, "500");
    send(10_790, 10_740, 0, 7, "200");
    send(10_790, 300, 0, 50, "500");

    assertThat(errors()).isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[210m] anchored)")).isEqualTo(50);
    assertThat(value("increase(" + ERRORS + "[10m])")).isEqualTo(50);
  }

  @Test
  void oldProcessThatIsSeenForTheFirstTime_isNoBurst() {
    queries.send(
        attributes("service.instance.id", "b"),
        counter("requests", points(START, 1800, 0, 7, "200")));
    // Its resource has a failed scrape before, and another process with the same resource.
    queries.send(PROCESS, gauge("up", points(UNKNOWN, 1800, 360, 0, "")));
    send(2 * START, 1800, 0, 7, "204");
    send(START, 300, 0, 7, "200");
    send(START, 300, 0, 50, "500");

    assertThat(errors()).isZero();
  }

  @Test
  void seriesOfOneExport_mayHaveDifferentTimes() {
    send(START, 302, 2, 7, "200");
    send(START, 300, 0, 50, "500");
    send(START, 121, 1, 9, "404");

    assertThat(errors()).isZero();
    assertThat(value("increase(requests_total{code='404'}[10m] anchored)")).isEqualTo(9);
  }

  @Test
  void metricThatOnlyTheFirstExportLacks_isNoBurst() {
    queries.send(PROCESS, counter("other", points(START, 360, 0, 7, "")));
    send(START, 300, 0, 50, "500");

    assertThat(errors()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {480, 7200})
  void seriesWhosePointsWereLost_isNoBurst(long lastBeforeGap) {
    send(2 * START, 14_400, 14_000, 1, "500");
    send(START / 2, 8400, 0, 7, "200");
    send(START / 2, 8400, lastBeforeGap, 50, "500");
    queries.store.checkpoint();
    send(START / 2, 180, 0, 50, "500");

    assertThat(value("increase(" + ERRORS + "[5m])")).isZero();
  }

  @Test
  void seriesThatACollectorRenames_isNoBurst() {
    send(START, 1800, 0, 7, "200");
    send(START, 1800, 360, 50, "5xx");
    send(START, 300, 0, 50, "500");

    assertThat(errors()).isZero();
  }

  @Test
  void seriesWhoseEarlierPointsWereDeleted_isNoBurst() {
    send(START, 1800, 0, 7, "200");
    send(START, 1800, 0, 50, "500");
    queries.delete("code", "500", 330);

    assertThat(value("count_over_time(" + ERRORS + "[1h])")).isEqualTo(6);
    assertThat(errors()).isZero();
  }

  @Test
  void withoutStartTimes_onlyASmallValueInAKnownScrapeCounts() {
    send(UNKNOWN, 1800, 0, 7, "200");
    send(UNKNOWN, 300, 0, 50, "500");
    send(UNKNOWN, 300, 0, 1e6, "large");
    send(UNKNOWN, 290, 0, 50, "own timestamps");
    queries.send(PROCESS, counter("other", points(UNKNOWN, 300, 0, 50, "")));

    assertThat(errors()).isEqualTo(50);
    assertThat(value("increase(requests_total{code!='500'}[10m])")).isZero();
    assertThat(value("increase(other_total[10m])")).isZero();
  }
}

package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.DetectionServiceGrpc.DetectionServiceBlockingStub;
import io.heliograph.api.v1.ExpectedSeries;
import io.heliograph.api.v1.GetSeriesExpectationRequest;
import io.heliograph.api.v1.GetSeriesExpectationResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The baseline of a queue that stayed between 10 and 12 for two days, then rose to 50. */
class SeriesExpectationTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long START = Telemetry.START_UNIX_NANOS - Duration.ofDays(2).toNanos();
  private static final long FAULT = Telemetry.START_UNIX_NANOS;
  private static final long END = FAULT + 10 * MINUTE;

  @TempDir static Path directory;

  private static QueryFixture fixture;
  private static DetectionServiceBlockingStub detection;

  @BeforeAll
  static void open() {
    fixture = new QueryFixture(directory);
    Gauge.Builder points = Gauge.newBuilder();
    for (long time = START; time < END; time += MINUTE) {
      double value = time < FAULT ? 10 + time / MINUTE % 3 : 50;
      points.addDataPoints(Telemetry.number(value).setTimeUnixNano(time));
    }
    Metric queue = Metric.newBuilder().setName("jobs").setGauge(points).build();
    fixture.send(
        Signal.METRICS,
        QueryFixture.TENANT,
        MetricsData.newBuilder().addResourceMetrics(Telemetry.metrics("shop", queue)).build());
    detection = fixture.stub(DetectionServiceBlockingStub.class);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static GetSeriesExpectationRequest.Builder request(long start, long end) {
    return GetSeriesExpectationRequest.newBuilder()
        .setQuery("jobs")
        .setRange(TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(end));
  }

  @Test
  void value_outside_the_baseline_has_a_score_above_one() {
    GetSeriesExpectationResponse response =
        detection.getSeriesExpectation(
            request(FAULT - 10 * MINUTE, END - MINUTE).setStepNanos(MINUTE).build());

    assertThat(response.getTimesUnixNanoCount()).isEqualTo(20);
    assertThat(response.getTimesUnixNano(1)).isEqualTo(FAULT - 9 * MINUTE);
    assertThat(response.getStatistics().getComplete()).isTrue();
    assertThat(response.getSeriesList()).hasSize(1);
    assertThat(response.getSeries(0).getLabelsMap()).containsEntry("side", "buy");
    ExpectedSeries values = response.getSeries(0).getValues();
    assertThat(values.getScoreList().subList(0, 10)).allMatch(score -> score <= 1);
    assertThat(values.getScoreList().subList(10, 20)).allMatch(score -> score > 1);
    assertThat(values.getSeen(10)).isEqualTo(50);
    assertThat(values.getLow(10)).isBetween(5.0, 10.0);
    assertThat(values.getHigh(10)).isBetween(12.0, 17.0);
  }

  /** Otherwise the baseline would change when a user zooms the chart. */
  @Test
  void range_does_not_depend_on_the_steps_of_the_chart() {
    GetSeriesExpectationResponse fine =
        detection.getSeriesExpectation(request(FAULT, END).setStepNanos(MINUTE).build());
    GetSeriesExpectationResponse coarse =
        detection.getSeriesExpectation(request(FAULT, END).setStepNanos(5 * MINUTE).build());
    assertThat(coarse.getSeries(0).getValues().getHigh(1))
        .isEqualTo(fine.getSeries(0).getValues().getHigh(5));
  }

  @Test
  void first_hour_has_values_and_no_range() {
    ExpectedSeries values =
        detection
            .getSeriesExpectation(request(START, START + 50 * MINUTE).setStepNanos(MINUTE).build())
            .getSeries(0)
            .getValues();
    assertThat(values.getSeenList()).allMatch(value -> value >= 10);
    assertThat(values.getHighList()).allMatch(high -> high.isNaN());
    assertThat(values.getScoreList()).allMatch(score -> score.isNaN());
  }

  @Test
  void invalid_request_is_rejected_with_its_field() {
    rejected(request(START, END).setQuery("jobs["), "query", "expected");
    rejected(request(START, END).setQuery("jobs[5m]"), "query", "an instant vector or a scalar");
    rejected(request(START, 0), "range", "a start and a later end");
    rejected(request(START - Duration.ofDays(31).toNanos(), END), "range", "at most 31 days");
    rejected(request(START, END).setStepNanos(1), "step_nanos", "a millisecond or more");
    rejected(request(START, END).setStepNanos(1_000_000), "step_nanos", "at most 11000");
    String many = "label_replace(vector(1), \"a\", \"%d\", \"\", \"\")";
    StringBuilder query = new StringBuilder(many.formatted(0));
    for (int i = 1; i <= 20; i++) {
      query.append(" or ").append(many.formatted(i));
    }
    rejected(
        request(START, END).setQuery(query.toString()),
        "query",
        "too many series: 21 (expected: at most");
  }

  private static void rejected(
      GetSeriesExpectationRequest.Builder request, String field, String expected) {
    Failures.rejected(() -> detection.getSeriesExpectation(request.build()), field, expected);
  }
}

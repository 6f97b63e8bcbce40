package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.CorrelateSeriesRequest;
import io.heliograph.api.v1.CorrelateSeriesResponse;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Failures;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeriesCorrelationTest {

  private static final TimeRange RANGE =
      TimeRange.newBuilder()
          .setStartUnixNano(Telemetry.START_UNIX_NANOS)
          .setEndUnixNano(Telemetry.START_UNIX_NANOS + 3_600_000_000_000L)
          .build();

  @TempDir static Path directory;

  private static QueryFixture fixture;
  private static CorrelationServiceBlockingStub correlation;

  @BeforeAll
  static void open() {
    fixture = AnalysisFixture.server(directory);
    Telemetry.send(fixture);
    // An exemplar of the same metric, for another resource and a trace that is not stored.
    fixture.send(
        Signal.METRICS,
        QueryFixture.TENANT,
        MetricsData.newBuilder()
            .addResourceMetrics(
                Telemetry.metrics(
                    "sampled",
                    Telemetry.gauge(
                        "queue.length", Telemetry.number(1).addExemplars(Telemetry.exemplar(77)))))
            .build());
    fixture.tick();
    correlation = fixture.stub(CorrelationServiceBlockingStub.class);
  }

  @AfterEach
  void letTimeStand() {
    fixture.nanosPerLook.set(0);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static CorrelateSeriesRequest.Builder request(String selector) {
    return CorrelateSeriesRequest.newBuilder().setSelector(selector).setRange(RANGE);
  }

  @Test
  void series_lead_to_exemplars_and_to_the_telemetry_of_their_resource() {
    CorrelateSeriesResponse found =
        correlation.correlateSeries(
            request("{__name__=\"queue.length\", job=\"gateway\"}").setLimit(5).build());

    assertThat(found.getExemplarsList()).hasSize(1);
    assertThat(found.getExemplars(0).getTraceId()).isEqualTo(Telemetry.traceIdText(0));
    assertThat(traceIds(found.getExemplarTracesList())).containsExactly(Telemetry.traceIdText(0));
    assertThat(found.getResourcesList()).hasSize(1);
    assertThat(found.getResources(0).getJoinedBy()).isEqualTo("service");
    assertThat(found.getResources(0).getAttributesList())
        .containsExactly(
            Telemetry.text("service.name", "gateway"),
            Telemetry.text("service.instance.id", "gateway-1"));
    // Trace i takes i + 1 milliseconds.
    assertThat(traceIds(found.getTracesList()))
        .containsExactly(
            Telemetry.traceIdText(29),
            Telemetry.traceIdText(28),
            Telemetry.traceIdText(27),
            Telemetry.traceIdText(26),
            Telemetry.traceIdText(25));
    assertThat(found.getTraces(0).getMatchedCount()).isOne();
    assertThat(found.getLogs().getEntriesList())
        .hasSize(5)
        .isSortedAccordingTo(Comparator.comparingLong(entry -> -entry.getOrderUnixNano()))
        .allMatch(entry -> entry.getBody().getStringValue().startsWith("order "));
    assertThat(found.getStatistics().getComplete()).isTrue();
  }

  private static List<String> traceIds(List<TraceSummary> traces) {
    return traces.stream().map(TraceSummary::getTraceId).toList();
  }

  @Test
  void exemplars_of_traces_without_spans_name_none() {
    CorrelateSeriesResponse found =
        correlation.correlateSeries(
            request("{__name__=\"queue.length\", job=\"sampled\"}").build());

    assertThat(found.getExemplarsList()).hasSize(1);
    assertThat(found.getExemplarTracesList()).isEmpty();
    assertThat(found.getTracesList()).isEmpty();
    assertThat(found.getLogs().getEntriesList()).isEmpty();
    assertThat(found.getStatistics().getComplete()).isTrue();
  }

  @Test
  void selector_that_selects_nothing_finds_nothing() {
    CorrelateSeriesResponse found = correlation.correlateSeries(request("absent").build());

    assertThat(found.toBuilder().clearStatistics().clearLogs().build())
        .isEqualTo(CorrelateSeriesResponse.getDefaultInstance());
    assertThat(found.getStatistics().getComplete()).isTrue();
  }

  @Test
  void another_tenant_has_its_own_series() {
    assertThat(
            fixture
                .stub(CorrelationServiceBlockingStub.class, "x-scope-orgid", "other")
                .correlateSeries(request("{__name__=~\".+\"}").build())
                .getResourcesList())
        .isEmpty();
  }

  @Test
  void exhausted_budget_is_reported_for_each_part() {
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 10);

    CorrelateSeriesResponse found =
        correlation.correlateSeries(request("{__name__=~\".+\"}").build());

    assertThat(found.getStatistics().getComplete()).isFalse();
    assertThat(found.getStatistics().getWarningsList())
        .anyMatch(warning -> warning.startsWith("traces: "))
        .anyMatch(warning -> warning.startsWith("log records: "));
  }

  @Test
  void invalid_request_is_rejected() {
    Failures.rejected(
        () -> correlation.correlateSeries(request("sum(up)").build()), "selector", "expected");
    Failures.rejected(
        () -> correlation.correlateSeries(request("up").clearRange().build()), "range", "a start");
    Failures.rejected(
        () -> correlation.correlateSeries(request("up").setLimit(101).build()),
        "limit",
        "1 to 100");
  }

  @Test
  void selector_above_the_length_limit_is_rejected() {
    CorrelateSeriesRequest request = request("a".repeat(131_073)).build();

    assertThatThrownBy(() -> correlation.correlateSeries(request))
        .hasMessage(
            "INVALID_ARGUMENT: selector: too long: 131073 characters (expected: at most 131072)");
  }
}

package io.heliograph.analysis.dropped;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.DroppedSpanServiceGrpc.DroppedSpanServiceBlockingStub;
import io.heliograph.api.v1.DroppedSpans;
import io.heliograph.api.v1.ListDroppedSpansRequest;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloServiceGrpc.SloServiceBlockingStub;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Processes that started hours ago export their counters each minute. Their losses are in minute
 * 20, and as in the SDKs, a series of lost spans exists only from then on.
 */
class DroppedSpansTest {

  private static final String TENANT = "sdk";
  private static final String PROCESSED = "otel.sdk.processor.span.processed";
  private static final String EXPORTED = "otel.sdk.exporter.span.exported";
  private static final KeyValue OTLP =
      attribute("otel.component.type", text("otlp_grpc_span_exporter"));
  private static final KeyValue SPANS = attribute("type", text("span"));

  private static QueryFixture fixture;

  @BeforeAll
  static void send(@TempDir Path directory) {
    fixture = AnalysisFixture.server(directory);
    fixture.clock.advance(Duration.ofMinutes(40));
    send(
        "cart",
        "prod",
        spike(PROCESSED, 0, 9_600),
        spike(PROCESSED, 20, 400, error("queue_full")),
        spike(EXPORTED, 0, 9_500, OTLP),
        spike(EXPORTED, 20, 100, OTLP, error("timeout")),
        spike(
            EXPORTED,
            20,
            9_600,
            attribute("otel.component.type", text("zipkin_http_span_exporter")),
            error("500")),
        spike("processedSpans", 20, 400, flag("dropped", true)));
    send("cart", "staging", spike(PROCESSED, 0, 10_000));
    send(
        "ledger",
        "prod",
        spike("processedSpans", 0, 700, flag("dropped", false)),
        spike("processedSpans", 20, 100, flag("dropped", true)),
        spike("otlp.exporter.exported", 0, 700, SPANS, flag("success", true)),
        spike("otlp.exporter.exported", 20, 200, SPANS, flag("success", false)),
        spike(
            "otlp.exporter.exported",
            20,
            50,
            attribute("type", text("log")),
            flag("success", false)));
    send(
        "search",
        "prod",
        spike(PROCESSED, 0, 1e9),
        spike(PROCESSED, 20, 1, error("already_shutdown")));
    for (int i = 1; i <= 7; i++) {
      Metric lost = spike(PROCESSED, 20, 100 * i, error("queue_full"));
      send("worker" + i, i < 7 ? "eu" : "us", spike(PROCESSED, 0, 9_000), lost);
    }
    fixture.tick();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static long minute(int minute) {
    return Telemetry.START_UNIX_NANOS + Duration.ofMinutes(minute).toNanos();
  }

  private static KeyValue error(String type) {
    return attribute("error.type", text(type));
  }

  private static KeyValue flag(String key, boolean value) {
    return attribute(key, AnyValue.newBuilder().setBoolValue(value).build());
  }

  private static Metric spike(String name, int firstMinute, double spans, KeyValue... attributes) {
    Metric.Builder metric =
        Metric.newBuilder()
            .setName(name)
            .setUnit(name.startsWith("otel") ? "{span}" : name.startsWith("otlp") ? "" : "1");
    metric
        .getSumBuilder()
        .setIsMonotonic(true)
        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (int i = firstMinute; i <= 40; i++) {
      metric
          .getSumBuilder()
          .addDataPointsBuilder()
          .setStartTimeUnixNano(minute(-300))
          .setTimeUnixNano(minute(i))
          .setAsDouble((firstMinute == 0 ? 5_000 : 0) + (i < 20 ? 0 : spans))
          .addAllAttributes(List.of(attributes));
    }
    return metric.build();
  }

  private static void send(String service, String environment, Metric... metrics) {
    Resource resource =
        Resource.newBuilder()
            .addAttributes(attribute("service.name", text(service)))
            .addAttributes(attribute("service.instance.id", text(environment)))
            .addAttributes(attribute("deployment.environment.name", text(environment)))
            .build();
    fixture.send(
        Signal.METRICS,
        TENANT,
        MetricsData.newBuilder().addResourceMetrics(Telemetry.metrics(resource, metrics)).build());
  }

  private static List<DroppedSpans> list(String service, String environment, int from, int to) {
    var request =
        ListDroppedSpansRequest.newBuilder().setService(service).setEnvironment(environment);
    request.getRangeBuilder().setStartUnixNano(minute(from)).setEndUnixNano(minute(to));
    return fixture
        .stub(DroppedSpanServiceBlockingStub.class, "x-scope-orgid", TENANT)
        .listDroppedSpans(request.build())
        .getServicesList();
  }

  @Test
  void losses_areCountedOnce_underTheCurrentAndTheFormerNames() {
    assertThat(list("", "prod", 10, 30))
        .map(one -> one.getDroppedCount() + " " + one.getFailedCount() + " " + one.getSummary())
        .containsExactly(
            "100 200 The SDK of ledger lost 300 of its spans (30.0%) before they reached the server.",
            "400 100 The SDK of cart lost 500 of its spans (5.0%) before they reached the server.",
            "1 0 The SDK of search lost 1 of its spans (under 0.1%) before they reached the server.");
  }

  @Test
  void request_selectsTheServiceTheEnvironmentAndTheRange() {
    assertThat(list("cart", "", 10, 30)).map(DroppedSpans::getRatio).containsExactly(0.025);
    assertThat(list("cart", "staging", 10, 30)).isEmpty();
    assertThat(list("c.rt", "", 10, 30)).isEmpty();
    assertThat(list("cart", "", 10, 19)).as("reported by the next export").hasSize(1);
    assertThat(list("", "", 5, 18)).isEmpty();
    assertThat(list("", "", 21, 40)).isEmpty();
    assertThatThrownBy(() -> list("", "", 30, 10))
        .hasMessageStartingWith("INVALID_ARGUMENT: range");
  }

  @Test
  void query_countsTheLossesOfFiveMinutes() {
    var request =
        QueryRequest.newBuilder()
            .setQuery(list("cart", "", 10, 30).getFirst().getQuery())
            .setStartUnixNano(minute(22));

    assertThat(
            fixture
                .stub(MetricServiceBlockingStub.class, "x-scope-orgid", TENANT)
                .query(request.build())
                .getSeriesList())
        .map(series -> series.getValues(0))
        .containsExactly(500.0);
  }

  @Test
  void slo_hasANotice_andIsUncertainIfTheLossCanChangeItsBudget() {
    assertThat(slo("cart", "prod").getNoticesList())
        .anyMatch(one -> one.contains("lost 500 of its spans"));
    assertThat(slo("cart", "prod").getUncertain()).isTrue();
    assertThat(slo("cart", "staging").getNoticesList()).noneMatch(one -> one.contains("lost"));
    assertThat(slo("search", "").getNoticesList())
        .anyMatch(one -> one.contains("lost 1 of its spans"));
    assertThat(slo("search", "").getUncertain()).isFalse();
  }

  private static SloStatus slo(String service, String environment) {
    Slo.Builder slo =
        Slo.newBuilder()
            .setTitle("requests")
            .setService(service)
            .setEnvironment(environment)
            .setTargetPercent(99);
    slo.getRequestsBuilder();
    return status(slo);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          traces_spanmetrics_calls_total{service="cart"}; cart
          traces_spanmetrics_calls_total{service=~"cart|ledger"}; ledger cart
          traces_spanmetrics_calls_total{service="cart",deployment_environment_name="staging"}; ''
          traces_service_graph_request_total{client="web",server="ledger"}; ledger
          http_requests_total{service="cart"}; ''
          """)
  void promqlSlo_namesTheServicesWhoseSpansItCounts(String selector, String services) {
    Slo.Builder slo = Slo.newBuilder().setTitle("ratio").setTargetPercent(99);
    slo.getRatioBuilder().setGood(selector).setTotal(selector);

    assertThat(status(slo).getNoticesList())
        .filteredOn(notice -> notice.startsWith("The SDK of "))
        .map(notice -> notice.substring(11, notice.indexOf(" lost")))
        .isEqualTo(Splitter.on(' ').omitEmptyStrings().splitToList(services));
  }

  @Test
  void promqlSlo_namesTheLargestLossesOfAllEnvironments_andCountsTheRest() {
    String calls = "traces_spanmetrics_calls_total{deployment_environment_name=";
    Slo.Builder slo = Slo.newBuilder().setTitle("ratio").setTargetPercent(99);
    slo.getRatioBuilder().setGood(calls + "\"eu\"}").setTotal(calls + "\"us\"}");

    List<String> notices = status(slo).getNoticesList();

    assertThat(notices)
        .filteredOn(notice -> notice.startsWith("The SDK of "))
        .map(notice -> notice.substring(11, notice.indexOf(" lost")))
        .containsExactly("worker7", "worker6", "worker5", "worker4", "worker3");
    assertThat(notices).anyMatch(notice -> notice.startsWith("SDKs lost spans in 7 services."));
  }

  private static SloStatus status(Slo.Builder slo) {
    PreviewSloRequest.Builder request = PreviewSloRequest.newBuilder().setSlo(slo);
    request.getRangeBuilder().setEndUnixNano(minute(40));
    return fixture
        .stub(SloServiceBlockingStub.class, "x-scope-orgid", TENANT)
        .previewSlo(request.build())
        .getReport()
        .getStatus();
  }
}

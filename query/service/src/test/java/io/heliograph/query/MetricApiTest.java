package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.GetCardinalityRequest;
import io.heliograph.api.v1.GetCardinalityResponse;
import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.GetSeriesResponse;
import io.heliograph.api.v1.ListExemplarsRequest;
import io.heliograph.api.v1.ListExemplarsResponse;
import io.heliograph.api.v1.ListLabelsRequest;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.Metric;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.QueryExemplarsRequest;
import io.heliograph.api.v1.QueryExemplarsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.wire.metric.PrometheusMetadata;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricApiTest {

  @TempDir static Path directory;

  private static QueryFixture fixture;
  private static MetricServiceBlockingStub metrics;

  @BeforeAll
  static void open() {
    fixture = new QueryFixture(directory);
    Telemetry.send(fixture);
    metrics = fixture.stub(MetricServiceBlockingStub.class);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<GetSeriesResponse> series(GetSeriesRequest request) {
    List<GetSeriesResponse> parts = new ArrayList<>();
    metrics.getSeries(request).forEachRemaining(parts::add);
    return parts;
  }

  private static List<NumberDataPoint> points(List<GetSeriesResponse> parts) {
    return parts.stream()
        .flatMap(part -> part.getResourceMetricsList().stream())
        .flatMap(resource -> resource.getScopeMetrics(0).getMetricsList().stream())
        .flatMap(metric -> metric.getGauge().getDataPointsList().stream())
        .toList();
  }

  @Test
  void metrics_are_listed_by_name_and_text() {
    assertThat(
            metrics.listMetrics(ListMetricsRequest.getDefaultInstance()).getMetricsList().stream()
                .map(Metric::getName))
        .containsExactly("odd/values", "queue.length");
    Metric queue =
        metrics
            .listMetrics(ListMetricsRequest.newBuilder().setContains("queue").build())
            .getMetrics(0);
    assertThat(queue.getType()).isEqualTo("gauge");
    assertThat(queue.getSeriesCount()).isEqualTo(3);
    assertThat(
            metrics
                .listMetrics(ListMetricsRequest.newBuilder().setContains("none").build())
                .getMetricsList())
        .isEmpty();
  }

  @Test
  void list_truncated_by_the_limit_is_flagged() {
    ListMetricsResponse response =
        metrics.listMetrics(ListMetricsRequest.newBuilder().setLimit(1).build());

    assertThat(response.getMetricsCount()).isEqualTo(1);
    assertThat(response.getStatistics().getWarningsList())
        .singleElement()
        .asString()
        .startsWith("1 more metrics");
  }

  @Test
  void series_have_the_points_that_were_sent() {
    List<GetSeriesResponse> parts =
        series(GetSeriesRequest.newBuilder().setMetric("odd/values").build());

    assertThat(points(parts).stream().map(NumberDataPoint::getAsDouble))
        .containsExactly(Double.NaN, Double.NEGATIVE_INFINITY);
    assertThat(parts.getLast().getStatistics().getComplete()).isTrue();
    assertThat(parts.getLast().getSeriesLeftOut()).isZero();
  }

  @Test
  void series_are_chosen_by_matchers_and_range() {
    GetSeriesRequest.Builder request =
        GetSeriesRequest.newBuilder()
            .setMetric("queue.length")
            .addMatchers(equal("host.name", "host-orders"));

    assertThat(points(series(request.build())))
        .singleElement()
        .satisfies(point -> assertThat(point.getAsDouble()).isEqualTo(5));
    request.setRange(
        TimeRange.newBuilder()
            .setStartUnixNano(Telemetry.START_UNIX_NANOS + 1)
            .setEndUnixNano(Telemetry.START_UNIX_NANOS + 100));
    assertThat(points(series(request.build()))).isEmpty();
  }

  @Test
  void series_beyond_the_limit_are_counted() {
    List<GetSeriesResponse> parts =
        series(GetSeriesRequest.newBuilder().setMetric("queue.length").setLimit(1).build());

    assertThat(points(parts)).hasSize(1);
    assertThat(parts.getLast().getSeriesLeftOut()).isEqualTo(2);
  }

  /** OTLP attributes are unordered; a series has one order, regardless of the exporter's. */
  @Test
  void series_has_its_attributes_in_the_order_of_their_keys() {
    ResourceMetrics found =
        series(
                GetSeriesRequest.newBuilder()
                    .setMetric("queue.length")
                    .addMatchers(equal("service.name", "gateway"))
                    .build())
            .getFirst()
            .getResourceMetrics(0);

    assertThat(found.getResource().getAttributesList())
        .containsExactlyInAnyOrderElementsOf(Telemetry.resource("gateway").getAttributesList())
        .extracting("key")
        .containsExactly("host.name", "service.instance.id", "service.name");
  }

  @Test
  void series_of_another_tenant_are_not_seen() {
    assertThat(
            fixture
                .stub(MetricServiceBlockingStub.class, "x-scope-orgid", "other")
                .listMetrics(ListMetricsRequest.getDefaultInstance())
                .getMetricsList())
        .isEmpty();
  }

  @Test
  void metric_that_only_carries_exemplars_is_not_listed_beside_its_samples() {
    var samples = Telemetry.gauge("http_requests_total", Telemetry.number(1));
    var resource =
        Telemetry.metrics(
            "gateway",
            samples.toBuilder().addMetadata(origin(PrometheusMetadata.SAMPLES)).build(),
            samples.toBuilder().addMetadata(origin(PrometheusMetadata.EXEMPLARS)).build());
    fixture.send(
        Signal.METRICS,
        "prometheus",
        MetricsData.newBuilder().addResourceMetrics(resource).build());

    ListMetricsResponse listed =
        fixture
            .stub(MetricServiceBlockingStub.class, "x-scope-orgid", "prometheus")
            .listMetrics(ListMetricsRequest.newBuilder().setLimit(1).build());
    assertThat(listed.getMetricsList()).hasSize(1);
    assertThat(listed.getStatistics().getWarningsList()).isEmpty();
  }

  private static KeyValue origin(String points) {
    return Telemetry.text(PrometheusMetadata.SERIES, points);
  }

  @Test
  void invalid_series_request_is_rejected_with_its_field() {
    Failures.rejected(
        () -> series(GetSeriesRequest.newBuilder().setLimit(10_001).build()),
        "limit",
        "1 to 10000");
    Failures.rejected(
        () ->
            series(
                GetSeriesRequest.newBuilder()
                    .addMatchers(equal("a", "b"))
                    .addMatchers(
                        Condition.newBuilder()
                            .setIntrinsic("duration")
                            .setComparison(Comparison.COMPARISON_EXISTS))
                    .build()),
        "matchers[1]",
        "unknown field of a series: duration");
  }

  @Test
  void labels_are_the_attribute_keys_of_a_metric() {
    assertThat(
            metrics
                .listLabels(ListLabelsRequest.newBuilder().setMetric("queue.length").build())
                .getLabelsList())
        .extracting("key")
        .contains("side", "host.name", "service.name");
  }

  @Test
  void exemplars_are_found_by_trace_and_by_metric() {
    ListExemplarsResponse byTrace =
        metrics.listExemplars(
            ListExemplarsRequest.newBuilder().setTraceId(Telemetry.traceIdText(0)).build());

    assertThat(byTrace.getExemplarsList())
        .singleElement()
        .satisfies(exemplar -> {
          assertThat(exemplar.getMetric()).isEqualTo("queue.length");
          assertThat(exemplar.getAsDouble()).isEqualTo(3);
          assertThat(exemplar.getSpanId()).isEqualTo(Telemetry.spanIdText(0, 1));
        });
    assertThat(
            metrics
                .listExemplars(ListExemplarsRequest.newBuilder().setMetric("queue.length").build())
                .getExemplarsList())
        .isEqualTo(byTrace.getExemplarsList());
    assertThat(
            metrics
                .listExemplars(
                    ListExemplarsRequest.newBuilder().setTraceId(Telemetry.traceIdText(1)).build())
                .getExemplarsList())
        .isEmpty();
    Failures.rejected(
        () -> metrics.listExemplars(ListExemplarsRequest.newBuilder().setTraceId("x").build()),
        "trace_id",
        "32 hexadecimal digits");
  }

  @Test
  void exemplars_of_an_expression_belong_to_series_of_prometheus() {
    QueryExemplarsResponse found =
        metrics.queryExemplars(
            QueryExemplarsRequest.newBuilder().setQuery("max(queue_length_ratio)").build());

    assertThat(found.getSeriesList())
        .singleElement()
        .satisfies(series -> {
          assertThat(series.getLabelsMap()).containsEntry("job", "gateway");
          assertThat(series.getExemplars(0).getValue()).isEqualTo(3);
          assertThat(series.getExemplars(0).getLabelsMap())
              .containsEntry("trace_id", Telemetry.traceIdText(0));
        });
    Failures.rejected(
        () -> metrics.queryExemplars(QueryExemplarsRequest.newBuilder().setQuery("up[").build()),
        "query",
        "expected");
  }

  @Test
  void cardinality_reports_the_sources_of_series() {
    GetCardinalityResponse found =
        metrics.getCardinality(GetCardinalityRequest.newBuilder().setLimit(1).build());

    assertThat(found.getSeriesCount()).isEqualTo(4);
    assertThat(found.getMetricsList())
        .singleElement()
        .satisfies(metric -> {
          assertThat(metric.getName()).isEqualTo("queue.length");
          assertThat(metric.getSeriesCount()).isEqualTo(3);
        });
    assertThat(found.getKeysByValues(0).getValueCount()).isEqualTo(3);
    assertThat(found.getAttributes(0).getKey()).isEqualTo("side");
    assertThat(found.getAttributes(0).getValue().getStringValue()).isEqualTo("buy");
  }

  private static Condition equal(String attribute, String value) {
    return Condition.newBuilder()
        .setAttribute(attribute)
        .setComparison(Comparison.COMPARISON_EQUAL)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }
}

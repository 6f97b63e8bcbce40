package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.promql.syntax.LabelMatcher;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Metrics that came from Prometheus are shown to PromQL as they were. */
class PrometheusOriginTest {

  private static final StoreSelector ALL = new StoreSelector(List.<LabelMatcher>of());

  private static KeyValue text(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  private static OtlpBytes list(KeyValue... entries) {
    return new OtlpBytes(
        KeyValueList.newBuilder().addAllValues(List.of(entries)).build().toByteArray());
  }

  private static Metric counter(KeyValue... metadata) {
    return new Metric("http__requests", "s", "", MetricType.SUM, 2, true, list(metadata));
  }

  @Test
  void name_gets_no_suffix_if_prometheus_gave_it() {
    assertThat(ALL.match(counter()).name("")).isEqualTo("http_requests_seconds_total");
    assertThat(ALL.match(counter(text("prometheus.series", "samples"))).name(""))
        .isEqualTo("http__requests");
  }

  /** Other exporters also report the type, for metrics with OpenTelemetry names. */
  @Test
  void type_alone_does_not_identify_the_origin_of_the_name() {
    assertThat(ALL.match(counter(text("prometheus.type", "counter"))).name(""))
        .isEqualTo("http_requests_seconds_total");
  }

  @Test
  void labels_are_unchanged() {
    OtlpBytes attributes = list(text("_a", "1"), text("http.method", "GET"));

    assertThat(AttributeNaming.ofPoints(attributes, new PrometheusOrigin("", "")).labels())
        .containsOnlyKeys("key_a", "http_method");
    assertThat(AttributeNaming.ofPoints(attributes, new PrometheusOrigin("samples", "")).labels())
        .containsOnlyKeys("_a", "http.method");
  }

  /** Their points have no value, which would look like the end of the series. */
  @Test
  void exemplars_alone_are_no_samples() {
    Metric exemplars = counter(text("prometheus.series", "exemplars"));

    assertThat(ALL.match(exemplars).isWanted()).isFalse();
    assertThat(ALL.matchExemplars(exemplars).name("")).isEqualTo("http__requests");
  }

  @ParameterizedTest
  @CsvSource({
    "histogram, x_bucket, x",
    "histogram, x, x",
    "summary, x_sum, x",
    "gaugehistogram, x_gcount, x",
    "counter, x_total, x_total",
    "gauge, x_count, x_count"
  })
  void family_is_the_name_without_the_suffix_of_a_part(String type, String name, String family) {
    assertThat(new PrometheusOrigin("samples", type).family(name)).isEqualTo(family);
  }
}

package io.heliograph.receiver.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Samples that the server itself has computed. */
final class SeriesRequestTest {

  private static final long TIME = 1_700_000_000_123L;

  @Test
  void samples_areAnOtlpRequest() throws InvalidProtocolBufferException {
    byte[] bytes =
        new SeriesRequest()
            .add(labels("job:up:sum", "job", "shop/gateway"), TIME, 3)
            .add(labels("job:up:sum", "job", "shop/orders"), TIME, Double.NaN)
            .add(
                labels("total", "severity", "page"),
                TIME,
                Double.longBitsToDouble(0x7ff0000000000002L))
            .build();

    List<ResourceMetrics> resources =
        ExportMetricsServiceRequest.parseFrom(bytes).getResourceMetricsList();
    assertThat(resources).hasSize(3);
    assertThat(resources.getFirst().getResource().getAttributesList())
        .extracting(attribute -> attribute.getValue().getStringValue())
        .containsExactly("gateway", "shop");
    Metric metric = resources.getFirst().getScopeMetrics(0).getMetrics(0);
    assertThat(metric.getName()).isEqualTo("job:up:sum");
    assertThat(metric.getGauge().getDataPoints(0).getAsDouble()).isEqualTo(3);
    assertThat(point(resources.get(1)).getAsDouble()).isNaN();
    assertThat(point(resources.get(2)).getFlags()).isEqualTo(1);
  }

  @Test
  void defect_namesLabelsThatAreTooLong() {
    assertThat(SeriesRequest.defect(labels("a", "note", "x"))).isEmpty();
    assertThat(SeriesRequest.defect(labels("a", "note", "x".repeat(1 << 20))))
        .contains("labels exceed 1 MiB or 65536 entries");
  }

  private static NumberDataPoint point(ResourceMetrics resource) {
    return resource.getScopeMetrics(0).getMetrics(0).getGauge().getDataPoints(0);
  }

  @Test
  void nothing_isAnEmptyRequest() {
    assertThat(new SeriesRequest().build()).isEmpty();
  }

  @Test
  void seriesWithoutName_isRejected() {
    SortedMap<String, String> labels = new TreeMap<>(Map.of("job", "a"));

    assertThatThrownBy(() -> new SeriesRequest().add(labels, TIME, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("{job=a}")
        .hasMessageContaining("no metric name");
  }

  private static SortedMap<String, String> labels(String name, String label, String value) {
    return new TreeMap<>(Map.of("__name__", name, label, value));
  }
}

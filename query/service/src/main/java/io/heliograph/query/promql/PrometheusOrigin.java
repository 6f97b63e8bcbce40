package io.heliograph.query.promql;

import io.heliograph.metricstore.series.Metric;
import io.heliograph.query.call.GatewayApi;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.wire.metric.PrometheusMetadata;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.List;

/**
 * The Prometheus series that a metric came from, according to its metadata. Immutable.
 *
 * @param series the kind of series in Prometheus, see {@link PrometheusMetadata#SERIES}; empty if
 *     the metric has another source
 * @param type the Prometheus type, such as counter; empty if unknown
 */
@GatewayApi
public record PrometheusOrigin(String series, String type) {

  public static PrometheusOrigin of(List<KeyValue> metadata) {
    String series = "";
    String type = "";
    for (KeyValue entry : metadata) {
      switch (entry.getKey()) {
        case PrometheusMetadata.SERIES -> series = entry.getValue().getStringValue();
        case PrometheusMetadata.TYPE -> type = entry.getValue().getStringValue();
        default -> {}
      }
    }
    return new PrometheusOrigin(series, type);
  }

  public static PrometheusOrigin of(Metric metric) {
    return of(StoredOtlp.parse(KeyValueList.parser(), metric.metadata().array()).getValuesList());
  }

  /** Whether the metric name and attribute names came from Prometheus. */
  public boolean isNamed() {
    return !series.isEmpty();
  }

  /**
   * Returns the metric family name: the name without the suffix of a classic histogram's or
   * summary's series.
   */
  public String family(String name) {
    List<String> suffixes =
        switch (type) {
          case "histogram" -> List.of("_bucket", "_count", "_sum", "_created");
          case "gaugehistogram" -> List.of("_bucket", "_gcount", "_gsum");
          case "summary" -> List.of("_count", "_sum", "_created");
          default -> List.of();
        };
    return suffixes.stream()
        .filter(name::endsWith)
        .findFirst()
        .map(suffix -> name.substring(0, name.length() - suffix.length()))
        .orElse(name);
  }

  /** Whether the points are samples, rather than only carriers of exemplars. */
  public boolean hasSamples() {
    return !series.equals(PrometheusMetadata.EXEMPLARS);
  }
}

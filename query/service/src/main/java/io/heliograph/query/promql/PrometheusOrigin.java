package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.metricstore.series.Metric;
import io.heliograph.query.call.GatewayApi;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.metric.PrometheusMetadata;
import io.opentelemetry.proto.common.v1.KeyValue;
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

  private static final byte[] SERIES_KEY = PrometheusMetadata.SERIES.getBytes(UTF_8);
  private static final byte[] TYPE_KEY = PrometheusMetadata.TYPE.getBytes(UTF_8);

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
    byte[] list = metric.metadata().array();
    AttributesView metadata =
        new AttributesView().wrapValues(new Slice().wrap(list, 0, list.length));
    return new PrometheusOrigin(last(metadata, SERIES_KEY), last(metadata, TYPE_KEY));
  }

  private static String last(AttributesView metadata, byte[] key) {
    for (int i = metadata.size() - 1; i >= 0; i--) {
      KeyValueView entry = metadata.at(i);
      if (entry.key().contentEquals(key)) {
        return entry.value().type() == AnyValueType.STRING ? entry.value().content().utf8() : "";
      }
    }
    return "";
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

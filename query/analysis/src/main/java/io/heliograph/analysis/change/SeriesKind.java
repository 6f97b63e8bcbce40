package io.heliograph.analysis.change;

import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.IdentityHashMap;

/**
 * The identity of a series across the instances of its service. Immutable.
 *
 * @param metric the metric in the store's encoding, as is {@code attributes}
 * @param service the service name with its namespace
 */
record SeriesKind(OtlpBytes metric, OtlpBytes attributes, String service) {

  private static final String NAMESPACE = "service.namespace";
  private static final String NAME = "service.name";

  /** Computes the kinds of many series, parsing each resource once. Confined to one thread. */
  static final class Finder {

    private final IdentityHashMap<byte[], String> services = new IdentityHashMap<>();

    SeriesKind of(SeriesParts parts) {
      return new SeriesKind(
          new OtlpBytes(parts.metric()),
          parts.attributeList(),
          services.computeIfAbsent(parts.resource(), part -> service(parts.resourceMessage())));
    }

    private static String service(OtlpBytes resource) {
      return resource.attribute(NAMESPACE) + "/" + resource.attribute(NAME);
    }
  }
}

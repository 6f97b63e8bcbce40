package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.query.promql.SeriesNaming.PointNaming;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the labels of many series, decoding each shared resource and scope once. Confined to one
 * thread.
 */
final class SeriesNames {

  private final IdentityHashMap<byte[], ResourceNaming> resources = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], Map<String, String>> scopes = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], PointNaming> attributes = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], PointNaming> labels = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], PrometheusOrigin> origins = new IdentityHashMap<>();

  private long sizeBytes;

  SeriesNaming of(SelectedSeries selected) {
    return of(selected.parts());
  }

  SeriesNaming of(SeriesParts parts) {
    PrometheusOrigin origin =
        origins.computeIfAbsent(parts.metric(), part -> PrometheusOrigin.of(parts.metricMessage()));
    return new SeriesNaming(
        resources.computeIfAbsent(
            parts.resource(), part -> counted(part, ResourceNaming.of(parts.resourceMessage()))),
        scopes.computeIfAbsent(
            parts.scope(),
            part ->
                counted(
                    part, AttributeNaming.ofScope(parts.scopeMessage(), parts.scopeSchemaUrl()))),
        (origin.isNamed() ? labels : attributes)
            .computeIfAbsent(
                parts.attributes(),
                part -> counted(part, PointNaming.of(parts.attributeList(), origin))));
  }

  private <T> T counted(byte[] part, T labels) {
    sizeBytes += sizeBytes(List.of(part));
    return labels;
  }

  /** The estimated size in bytes of the labels of the parts that were read. */
  long sizeBytes() {
    return sizeBytes;
  }

  /** The estimated size in bytes of encoded parts and of their labels. */
  static long sizeBytes(Collection<byte[]> parts) {
    return parts.stream().mapToLong(part -> 256 + 8L * part.length).sum();
  }
}

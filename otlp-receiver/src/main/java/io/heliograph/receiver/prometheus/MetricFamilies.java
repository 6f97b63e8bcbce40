package io.heliograph.receiver.prometheus;

import com.google.common.cache.CacheBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentMap;

/**
 * Caches the metadata from remote write 1.0 clients, which send it about once per minute,
 * separately from the samples. A metric's type is unknown until its metadata arrives.
 *
 * <p>Thread-safe.
 */
final class MetricFamilies {

  /** About 40,000 ordinary families, several times the number in a large installation. */
  private static final long BYTES_MAX = 16 << 20;

  private static final int ENTRY_BYTES = 200;

  /** Longer strings are not cached. */
  private static final int TEXT_CHARS_MAX = 1 << 10;

  /** The suffixes that the names of series add to their family's name. */
  private static final List<String> SUFFIXES =
      List.of("_total", "_bucket", "_count", "_sum", "_created", "_info", "_gcount", "_gsum");

  /**
   * Targets may describe a metric differently, and clients send all versions in any order. The same
   * version must always win, or the metric's identity would change every minute.
   */
  private static final Comparator<MetricMetadata> PREFERRED =
      Comparator.comparing((MetricMetadata metadata) -> metadata.type() == PrometheusType.UNKNOWN)
          .thenComparing(MetricMetadata::type)
          .thenComparing(MetricMetadata::help)
          .thenComparing(MetricMetadata::unit);

  private record Family(String tenant, String name) {}

  /** The least recently used are evicted. */
  private final ConcurrentMap<Family, MetricMetadata> metadataByFamily =
      CacheBuilder.newBuilder()
          .maximumWeight(BYTES_MAX)
          .weigher((Family family, MetricMetadata known) ->
              ENTRY_BYTES
                  + 2 * (family.name.length() + known.help().length() + known.unit().length()))
          .build()
          .asMap();

  /** Records a metric's metadata, omitting strings that are too long. */
  void describe(String tenant, String name, MetricMetadata declared) {
    if (name.length() > TEXT_CHARS_MAX) {
      return;
    }
    boolean isShort = declared.help().length() + declared.unit().length() <= TEXT_CHARS_MAX;
    metadataByFamily.merge(
        new Family(tenant, name),
        isShort ? declared : new MetricMetadata(declared.type(), "", ""),
        (one, other) -> PREFERRED.compare(one, other) <= 0 ? one : other);
  }

  /**
   * The known metadata of a metric.
   *
   * @param name a series name: the metric's name, with or without a suffix such as _bucket
   */
  MetricMetadata metadata(String tenant, String name) {
    MetricMetadata exactMatch = metadataByFamily.get(new Family(tenant, name));
    if (exactMatch != null) {
      return exactMatch;
    }
    for (String suffix : SUFFIXES) {
      if (name.endsWith(suffix)) {
        String family = name.substring(0, name.length() - suffix.length());
        return metadataByFamily.getOrDefault(new Family(tenant, family), MetricMetadata.UNKNOWN);
      }
    }
    return MetricMetadata.UNKNOWN;
  }
}

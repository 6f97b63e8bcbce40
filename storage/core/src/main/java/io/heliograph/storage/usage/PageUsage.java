package io.heliograph.storage.usage;

import io.heliograph.storage.attribute.Level;
import java.util.List;

/**
 * The disk usage of a tenant's rows in a time range, by service and by attribute. Immutable.
 *
 * @param services exact row counts, and bytes estimated from the sampled pages; unordered
 * @param attributes sizes in the sampled pages, extrapolated to all; unordered
 * @param pages the number of pages with rows in the range
 * @param sampledPages the number of those pages that were sampled
 * @param isCut whether some pages extend beyond the range and count only in part
 * @param warnings the reasons why the result is incomplete; empty if it is complete
 */
public record PageUsage(
    List<OfService> services,
    List<OfAttribute> attributes,
    int pages,
    int sampledPages,
    boolean isCut,
    List<String> warnings) {

  /** The service name for rows that have none. */
  public static final String UNKNOWN_SERVICE = "unknown_service";

  public PageUsage {
    services = List.copyOf(services);
    attributes = List.copyOf(attributes);
    warnings = List.copyOf(warnings);
  }

  /** The rows of a service; {@code sizeBytes} is the disk usage, including the index. */
  public record OfService(String name, long rows, long sizeBytes) {}

  /**
   * The size of an attribute's values.
   *
   * @param sizeBytes the size of their columns on disk
   * @param rawBytes their uncompressed size, including columns in memory
   */
  public record OfAttribute(Level level, String key, long sizeBytes, long rawBytes) {}
}

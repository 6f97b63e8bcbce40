package io.heliograph.storage.usage;

import io.heliograph.storage.attribute.Level;
import java.util.List;

/**
 * The disk space of a tenant's rows in a range of time, by service and by attribute. Immutable.
 *
 * @param services each with its rows, which are counted, and its part of the bytes, which goes by
 *     its part of the rows in the pages that were looked at; in no order
 * @param attributes of the pages that were looked at, projected to all; in no order
 * @param pages with rows in the range
 * @param sampledPages those of them that were looked at
 * @param isCut whether some have rows beyond the range, so that they count in part
 * @param warnings why it is incomplete; empty if it isn't
 */
public record PageUsage(
    List<OfService> services,
    List<OfAttribute> attributes,
    int pages,
    int sampledPages,
    boolean isCut,
    List<String> warnings) {

  /** The service of rows that name none. */
  public static final String UNKNOWN_SERVICE = "unknown_service";

  public PageUsage {
    services = List.copyOf(services);
    attributes = List.copyOf(attributes);
    warnings = List.copyOf(warnings);
  }

  /** The rows of a service; {@code sizeBytes} is of the disk, with the index. */
  public record OfService(String name, long rows, long sizeBytes) {}

  /**
   * The values of an attribute.
   *
   * @param sizeBytes of their columns on the disk
   * @param rawBytes of those before compression, and of columns in memory
   */
  public record OfAttribute(Level level, String key, long sizeBytes, long rawBytes) {}
}

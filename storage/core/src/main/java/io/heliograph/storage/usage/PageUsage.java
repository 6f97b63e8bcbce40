package io.heliograph.storage.usage;

import com.google.common.collect.Iterables;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.attribute.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The disk usage of a tenant's rows in a time range, by service, group and attribute. Immutable.
 *
 * @param services exact row counts, and bytes estimated from the sampled pages; unordered
 * @param attributes sizes in the sampled pages, extrapolated to all; unordered
 * @param pages the number of pages with rows in the range
 * @param sampledPages the number of those pages that were sampled
 * @param isCut whether some pages extend beyond the range and count only in part
 * @param warnings the reasons why the result is incomplete; empty if it is complete
 * @param groups the largest groups in the measured pages, extrapolated to all; unordered, and a
 *     group occurs once per shard
 * @param measuredPages the number of sampled pages in which the size of each row was estimated
 */
public record PageUsage(
    List<OfService> services,
    List<OfAttribute> attributes,
    int pages,
    int sampledPages,
    boolean isCut,
    List<Warning> warnings,
    List<OfGroup> groups,
    int measuredPages) {

  /** The service name for rows that have none. */
  public static final String UNKNOWN_SERVICE = "unknown_service";

  public PageUsage {
    services = List.copyOf(services);
    attributes = List.copyOf(attributes);
    warnings = List.copyOf(warnings);
    groups = List.copyOf(groups);
  }

  /** The usage of this store and of another shard's store together. */
  public PageUsage plus(PageUsage other) {
    Map<String, OfService> byName = new HashMap<>();
    for (OfService service : Iterables.concat(services, other.services)) {
      byName.merge(
          service.name,
          service,
          (a, b) -> new OfService(a.name, a.rows + b.rows, a.sizeBytes + b.sizeBytes));
    }
    Map<Map.Entry<Level, String>, OfAttribute> byKey = new HashMap<>();
    for (OfAttribute attribute : Iterables.concat(attributes, other.attributes)) {
      byKey.merge(
          Map.entry(attribute.level, attribute.key),
          attribute,
          (a, b) ->
              new OfAttribute(a.level, a.key, a.sizeBytes + b.sizeBytes, a.rawBytes + b.rawBytes));
    }
    return new PageUsage(
        List.copyOf(byName.values()),
        List.copyOf(byKey.values()),
        pages + other.pages,
        sampledPages + other.sampledPages,
        isCut || other.isCut,
        Stream.concat(warnings.stream(), other.warnings.stream()).toList(),
        Stream.concat(groups.stream(), other.groups.stream()).toList(),
        measuredPages + other.measuredPages);
  }

  /** The rows of a service; {@code sizeBytes} is the disk usage, including the index. */
  public record OfService(String name, long rows, long sizeBytes) {}

  /**
   * The spans of a service with one name, or its log records with one pattern.
   *
   * @param hasDate whether a wildcard of the pattern stands for a date with names, such as Jan 5
   * @param isText whether the records have string bodies; false for spans
   */
  public record Group(String service, String name, boolean hasDate, boolean isText) {}

  /** The rows of a group; {@code sizeBytes} is the disk usage, including the index. */
  public record OfGroup(Group group, long rows, long sizeBytes) {}

  /**
   * The size of an attribute's values.
   *
   * @param sizeBytes the size of their columns on disk
   * @param rawBytes their uncompressed size, including columns in memory
   */
  public record OfAttribute(Level level, String key, long sizeBytes, long rawBytes) {}
}

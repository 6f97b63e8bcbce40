package io.heliograph.metricstore;

import java.util.List;
import java.util.Map;

/**
 * The storage used by a tenant's points in a time range, computed from the block indexes. A series
 * that is partly inside the range counts in proportion to the overlap. Immutable.
 *
 * @param services usage by service name
 * @param unread usage by metric name, for metrics that were not read since startup
 * @param knowsReads false if too many metrics were read to track them; no metric is then reported
 *     as unread
 * @param isCut whether a series of a block is only partly inside the range
 * @param warnings why the result is incomplete; empty if it is complete
 */
public record SeriesUsage(
    Map<String, Amount> services,
    Map<String, Amount> unread,
    boolean knowsReads,
    boolean isCut,
    List<String> warnings) {

  public SeriesUsage {
    services = Map.copyOf(services);
    unread = Map.copyOf(unread);
    warnings = List.copyOf(warnings);
  }

  /**
   * The usage of some series. {@code sizeBytes} covers block files only. A point sent twice may
   * count twice.
   */
  public record Amount(long series, long points, long sizeBytes) {}
}

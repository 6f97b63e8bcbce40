package io.heliograph.metricstore;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.heliograph.base.warning.Warning;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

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
 * @param metrics usage by metric name
 * @param composite the names of the histograms and summaries, whose points have several parts
 */
public record SeriesUsage(
    Map<String, Amount> services,
    Map<String, Amount> unread,
    boolean knowsReads,
    boolean isCut,
    List<Warning> warnings,
    Map<String, Amount> metrics,
    Set<String> composite) {

  public SeriesUsage {
    services = Map.copyOf(services);
    unread = Map.copyOf(unread);
    warnings = List.copyOf(warnings);
    metrics = Map.copyOf(metrics);
    composite = Set.copyOf(composite);
  }

  /** The usage of this store and of another shard's store together. */
  public SeriesUsage plus(SeriesUsage other) {
    return new SeriesUsage(
        sum(services, other.services),
        sum(unread, other.unread),
        knowsReads && other.knowsReads,
        isCut || other.isCut,
        Stream.concat(warnings.stream(), other.warnings.stream()).toList(),
        sum(metrics, other.metrics),
        Sets.union(composite, other.composite));
  }

  private static Map<String, Amount> sum(Map<String, Amount> some, Map<String, Amount> others) {
    Map<String, Amount> sums = new HashMap<>(some);
    others.forEach((name, amount) -> sums.merge(name, amount, Amount::plus));
    return sums;
  }

  /** Returns a copy in which the metrics that were read on other servers are not unread. */
  public SeriesUsage withRead(Set<String> read) {
    return new SeriesUsage(
        services,
        Maps.filterKeys(unread, name -> !read.contains(name)),
        knowsReads,
        isCut,
        warnings,
        metrics,
        composite);
  }

  /**
   * The usage of some series. {@code sizeBytes} covers block files only. A point sent twice may
   * count twice.
   */
  public record Amount(long series, long points, long sizeBytes) {

    public Amount plus(Amount other) {
      return new Amount(series + other.series, points + other.points, sizeBytes + other.sizeBytes);
    }
  }
}

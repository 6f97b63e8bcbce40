package io.heliograph.base.inventory;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;

/**
 * The telemetry in a partition or block, as far as it must be known once the files are gone.
 * Immutable.
 *
 * @param firstUnixNanos the earliest event time
 * @param lastUnixNanos the latest event time, inclusive
 * @param agedFromUnixNanos the time from which retention measures the age
 * @param unit the name of its copy in the object store; empty if it is not sealed
 * @param items the number of rows or points
 * @param gaps periods between the first and the last time that have no item, each with an exclusive
 *     end
 */
public record Content(
    String tenant,
    long firstUnixNanos,
    long lastUnixNanos,
    long agedFromUnixNanos,
    String unit,
    long items,
    ImmutableRangeSet<Long> gaps) {

  /** For a file that belongs to no tenant. */
  public static final Content NONE = new Content("", 0, 0, 0, "", 0);

  /** Content whose times are only known by their bounds. */
  public Content(
      String tenant,
      long firstUnixNanos,
      long lastUnixNanos,
      long agedFromUnixNanos,
      String unit,
      long items) {
    this(
        tenant,
        firstUnixNanos,
        lastUnixNanos,
        agedFromUnixNanos,
        unit,
        items,
        ImmutableRangeSet.of());
  }

  boolean overlaps(String of, long startUnixNanos, long endUnixNanos) {
    return tenant.equals(of)
        && firstUnixNanos < endUnixNanos
        && lastUnixNanos >= startUnixNanos
        && !gaps.encloses(Range.closedOpen(startUnixNanos, Math.max(startUnixNanos, endUnixNanos)));
  }
}

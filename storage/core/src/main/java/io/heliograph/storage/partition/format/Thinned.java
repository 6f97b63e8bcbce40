package io.heliograph.storage.partition.format;

import com.google.common.base.Strings;

/**
 * The rows that retention rules have removed from a partition. Immutable.
 *
 * @param rewrites the number of decisions that removed rows
 * @param firstUnixNanos no removed row has an earlier event time
 * @param lastUnixNanos no removed row has a later event time
 * @param editOffset the log offset of the latest deletion that edited the frozen rollups, or 0
 */
public record Thinned(
    int rewrites, long removedRows, long firstUnixNanos, long lastUnixNanos, long editOffset) {

  /** The directory in a partition with the rollups of its rows before the first rewrite. */
  public static final String ROLLUPS = "frozen";

  /** Precedes the offset in the name of an edited partition or rollup. */
  public static final String EDIT = "-edit-";

  public Thinned(int rewrites, long removedRows, long firstUnixNanos, long lastUnixNanos) {
    this(rewrites, removedRows, firstUnixNanos, lastUnixNanos, 0);
  }

  /**
   * Gives each edit its own name, because it may not change the row count. Later ones sort last.
   */
  public static String edited(String name, long editOffset) {
    return editOffset == 0
        ? name
        : name + EDIT + Strings.padStart(Long.toString(editOffset), 20, '0');
  }

  /** Records the edit by the deletion at an offset, which a later deletion may have overtaken. */
  public Thinned editedAt(long offset) {
    return new Thinned(
        rewrites, removedRows, firstUnixNanos, lastUnixNanos, Math.max(editOffset, offset));
  }

  /** The sum of two decisions. */
  public Thinned plus(Thinned other) {
    return new Thinned(
        rewrites + other.rewrites,
        removedRows + other.removedRows,
        Math.min(firstUnixNanos, other.firstUnixNanos),
        Math.max(lastUnixNanos, other.lastUnixNanos),
        Math.max(editOffset, other.editOffset));
  }
}

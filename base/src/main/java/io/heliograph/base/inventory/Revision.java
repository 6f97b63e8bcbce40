package io.heliograph.base.inventory;

import java.util.Comparator;

/**
 * The progress of a file. It never decreases, so a lower one reveals an older copy. Immutable.
 *
 * @param extent rises when data is added, such as a partition's end offset
 * @param edits rises with any other change, such as a deletion of rows
 */
public record Revision(long extent, long edits) {

  private static final Comparator<Revision> ORDER =
      Comparator.comparingLong(Revision::extent).thenComparingLong(Revision::edits);

  /** The revision of a file that only grows. */
  public static Revision of(long extent) {
    return new Revision(extent, 0);
  }

  boolean isBefore(Revision other) {
    return ORDER.compare(this, other) < 0;
  }
}

package io.heliograph.analysis.explain.compare;

/**
 * Packs the item counts of the selection (low 32 bits) and the baseline (high 32 bits) into one
 * long, so that one addition updates both.
 */
public final class PackedCounts {

  /** Masks of the halves. */
  public static final long SELECTION = 0xFFFF_FFFFL;

  public static final long BASELINE = SELECTION << Integer.SIZE;
  public static final long BOTH = SELECTION | BASELINE;

  public static final long ONE_OF_SELECTION = 1;
  public static final long ONE_OF_BASELINE = 1L << Integer.SIZE;

  private PackedCounts() {}

  public static long of(long selection, long baseline) {
    return selection | baseline << Integer.SIZE;
  }

  public static long selection(long counts) {
    return counts & SELECTION;
  }

  public static long baseline(long counts) {
    return counts >>> Integer.SIZE;
  }

  /** Whether both counts are positive. */
  public static boolean areBoth(long counts) {
    return selection(counts) > 0 && baseline(counts) > 0;
  }

  /** Returns the greater of the two counts, separately for each set. */
  static long greatest(long one, long other) {
    return of(Math.max(selection(one), selection(other)), Math.max(baseline(one), baseline(other)));
  }

  /** Subtracts the counts separately for each set; a negative result becomes 0. */
  static long minus(long counts, long subtrahend) {
    return of(
        Math.max(0, selection(counts) - selection(subtrahend)),
        Math.max(0, baseline(counts) - baseline(subtrahend)));
  }
}

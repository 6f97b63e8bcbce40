package io.heliograph.analysis.explain.compare;

/**
 * Scales the {@link PackedCounts} of a sample down to those of a smaller sample. Counts are never
 * scaled up, because they have only 32 bits. Confined to one thread.
 */
public final class Downscale {

  private final double selection;
  private final double baseline;

  /** The sum of the counts that {@link #next} was given. */
  private long runningTotal;

  /**
   * @param selection the factor for the selection, from 0 to 1, as {@code baseline} is for the
   *     other set
   */
  public Downscale(double selection, double baseline) {
    this.selection = selection;
    this.baseline = baseline;
  }

  /** Rounds to the nearest counts. */
  public long apply(long counts) {
    return PackedCounts.of(
        Math.round(selection * PackedCounts.selection(counts)),
        Math.round(baseline * PackedCounts.baseline(counts)));
  }

  /** Carries rounding errors over to the next call, so that many small counts keep their sum. */
  long next(long counts) {
    long before = apply(runningTotal);
    runningTotal += counts;
    return apply(runningTotal) - before;
  }

  /** Starts a new sequence for {@link #next}. */
  void restart() {
    runningTotal = 0;
  }
}

package io.heliograph.metricstore.index;

/**
 * The number of series of each part of one kind. They are running totals, so a term that a million
 * consecutive parts have takes one subtraction. Immutable.
 */
public final class SeriesTotals {

  private final int[] upTo;

  /** Takes over the array, which has the counts by ordinal. */
  public SeriesTotals(int[] counts) {
    for (int part = 1; part < counts.length; part++) {
      counts[part] += counts[part - 1];
    }
    this.upTo = counts;
  }

  public int of(int part) {
    return between(part, part + 1);
  }

  public int of(TermLookup.Parts parts) {
    int[] sum = {0};
    parts.forEachRun((from, to) -> sum[0] += between(from, to));
    return sum[0];
  }

  private int between(int from, int to) {
    return upTo[to - 1] - (from == 0 ? 0 : upTo[from - 1]);
  }
}

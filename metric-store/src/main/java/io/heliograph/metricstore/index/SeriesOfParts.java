package io.heliograph.metricstore.index;

import com.google.common.primitives.Ints;
import java.util.function.IntPredicate;

/**
 * In-memory postings from parts to series. Most attribute lists have a single series, so a list
 * object per part would be wasteful. Instead, each series links to the previous one with the same
 * part. Guarded by its owner's lock.
 */
public final class SeriesOfParts {

  /** By kind and ordinal: the part's newest series. */
  private final int[][] newest = new int[PartKind.COUNT][0];

  private final int[][] counts = new int[PartKind.COUNT][0];

  /** By kind and series: the previous series with the same part. */
  private final int[][] previous = new int[PartKind.COUNT][0];

  /**
   * Adds a new series.
   *
   * @param parts ordinals by kind
   */
  public void add(int series, int[] parts) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      add(kind, parts[kind], series);
    }
  }

  private void add(int kind, int ordinal, int series) {
    newest[kind] = Ints.ensureCapacity(newest[kind], ordinal + 1, ordinal / 2);
    counts[kind] = Ints.ensureCapacity(counts[kind], ordinal + 1, ordinal / 2);
    previous[kind] = Ints.ensureCapacity(previous[kind], series + 1, series / 2);
    previous[kind][series] = newest[kind][ordinal];
    newest[kind][ordinal] = series;
    counts[kind][ordinal]++;
  }

  /** See {@link SeriesIndex#seriesCount(PartKind, int)}. */
  public int count(PartKind kind, int ordinal) {
    int[] ofKind = counts[kind.index()];
    return ordinal < ofKind.length ? ofKind[ordinal] : 0;
  }

  /** See {@link SeriesIndex#anySeries}. Tests the newest series first. */
  public boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    int remaining = count(kind, ordinal);
    int[] links = previous[kind.index()];
    for (int series = remaining == 0 ? 0 : newest[kind.index()][ordinal];
        remaining > 0;
        remaining--, series = links[series]) {
      if (test.test(series)) {
        return true;
      }
    }
    return false;
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    long ints = 0;
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      ints += 2L * counts[kind].length + previous[kind].length;
    }
    return Integer.BYTES * ints;
  }
}

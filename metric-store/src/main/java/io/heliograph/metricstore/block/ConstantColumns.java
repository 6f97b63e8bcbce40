package io.heliograph.metricstore.block;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Caches constant columns, such as most start time, flag and presence columns, so that all points
 * share them. Confined to one thread; the columns are read-only.
 */
final class ConstantColumns {

  /** Maximum number of cached columns. Few distinct values occur in practice. */
  private static final int CACHED_COLUMNS_MAX = 64;

  private final Map<Long, long[]> longs = new HashMap<>();
  private int[] flags = new int[0];

  /** Returns an array with at least {@code count} copies of the value. */
  long[] longs(long value, int count) {
    long[] cached = longs.get(value);
    if (cached != null && cached.length >= count) {
      return cached;
    }
    long[] column = new long[count];
    Arrays.fill(column, value);
    if (longs.size() < CACHED_COLUMNS_MAX) {
      longs.put(value, column);
    }
    return column;
  }

  /** Returns an array of at least {@code count} zeros. */
  int[] flags(int count) {
    if (flags.length < count) {
      flags = new int[count];
    }
    return flags;
  }
}

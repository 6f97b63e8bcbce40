package io.heliograph.metricstore.head;

import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * The page layout of columns. The first page starts small, because many tenants have few series.
 */
final class Pages {

  private static final int SHIFT = 14;
  private static final int LENGTH = 1 << SHIFT;
  private static final int FIRST_LENGTH = 16;

  private Pages() {}

  static int page(int index) {
    return index >>> SHIFT;
  }

  static int offset(int index) {
    return index & LENGTH - 1;
  }

  static int nextCapacity(int capacity) {
    return capacity + Math.clamp(capacity, FIRST_LENGTH, LENGTH);
  }

  /** Returns pages with the {@link #nextCapacity}. Readers may continue to use the given ones. */
  static <P> P[] grow(P[] pages, int capacity, IntFunction<P> newPage) {
    int last = page(capacity);
    P[] grown = Arrays.copyOf(pages, last + 1);
    grown[last] = newPage.apply(Math.min(LENGTH, nextCapacity(capacity)));
    if (last < pages.length) {
      System.arraycopy(pages[last], 0, grown[last], 0, capacity);
    }
    return grown;
  }
}

package io.heliograph.metricstore.head;

/**
 * A growing array of longs in pages, so that growth never copies millions of values. One thread
 * writes; others may read the values that it has published to them.
 */
final class LongColumn {

  private volatile long[][] pages = new long[0][];
  private int capacity;

  /** The value at an index up to the highest that was set. */
  long at(int index) {
    return pages[Pages.page(index)][Pages.offset(index)];
  }

  void set(int index, long value) {
    while (index >= capacity) {
      pages = Pages.grow(pages, capacity, long[]::new);
      capacity = Pages.nextCapacity(capacity);
    }
    pages[Pages.page(index)][Pages.offset(index)] = value;
  }

  long sizeBytes() {
    return (long) Long.BYTES * capacity;
  }
}

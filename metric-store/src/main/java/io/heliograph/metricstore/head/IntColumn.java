package io.heliograph.metricstore.head;

/**
 * A growing array of ints in pages, so that growth never copies millions of values. One thread
 * writes; others may read the values that it has published to them.
 */
final class IntColumn {

  private volatile int[][] pages = new int[0][];
  private int capacity;

  /** The pages of the last snapshot. */
  private volatile int[][] shared = new int[0][];

  /** The value at an index up to the highest that was set. */
  int at(int index) {
    return pages[Pages.page(index)][Pages.offset(index)];
  }

  void set(int index, int value) {
    while (index >= capacity) {
      pages = Pages.grow(pages, capacity, int[]::new);
      capacity = Pages.nextCapacity(capacity);
    }
    pages[Pages.page(index)][Pages.offset(index)] = value;
  }

  /** The value at any index; 0 if it was not set. */
  int atOrZero(int index) {
    return index < capacity ? at(index) : 0;
  }

  /** Changes a value, but not in snapshots: their page is copied first. */
  @SuppressWarnings("ReferenceEquality")
  void replace(int index, int value) {
    int page = Pages.page(index);
    if (page < shared.length && shared[page] == pages[page]) {
      int[][] own = pages.clone();
      own[page] = own[page].clone();
      pages = own;
    }
    set(index, value);
  }

  /** A view for reading, which {@link #replace} does not affect. No thread may write meanwhile. */
  IntColumn snapshot() {
    shared = pages;
    IntColumn snapshot = new IntColumn();
    snapshot.pages = pages;
    snapshot.capacity = capacity;
    return snapshot;
  }

  long sizeBytes() {
    return (long) Integer.BYTES * capacity;
  }
}

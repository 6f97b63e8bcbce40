package io.heliograph.analysis.cause.sample;

import java.util.Arrays;

/** Keeps the smallest of the numbers that are added, with repetitions. Confined to one thread. */
final class Smallest {

  private final int limit;
  private long[] values = new long[64];
  private int size;
  private long bound = Long.MAX_VALUE;

  Smallest(int limit) {
    this.limit = limit;
  }

  void add(long value) {
    if (value < bound) {
      if (size == values.length) {
        values = Arrays.copyOf(values, 2 * size);
      }
      values[size++] = value;
      if (size == limit + limit / 2 + 1) {
        trim();
      }
    }
  }

  /** Numbers from this one up can't change the result. */
  long bound() {
    return bound;
  }

  /** The numbers, in ascending order. */
  long[] toArray() {
    trim();
    return Arrays.copyOf(values, size);
  }

  private void trim() {
    Arrays.sort(values, 0, size);
    if (size >= limit) {
      size = limit;
      bound = values[limit - 1];
    }
  }
}

package io.heliograph.storage.table;

import java.util.function.LongConsumer;

/**
 * Counters indexed by a number, such as a time step. Only the range of numbers that occurs takes
 * memory, because there may be very many instances. Confined to one thread.
 */
public final class Counts {

  private static final int OBJECT_BYTES = 48;

  private final LongConsumer memory;
  private long[] counts = {};
  private int first;

  /**
   * @param memory called with the additional bytes before each allocation; may throw to reject it
   */
  public Counts(LongConsumer memory) {
    this.memory = memory;
    memory.accept(OBJECT_BYTES);
  }

  /**
   * @param number 0 or more
   */
  public void add(int number, long increment) {
    int position = number - first;
    if (position < 0 || position >= counts.length) {
      cover(number);
      position = number - first;
    }
    counts[position] += increment;
  }

  private void cover(int number) {
    if (counts.length == 0) {
      first = number;
    }
    int from = Math.min(first, number);
    int to = Math.max(first + counts.length, number + 1);
    int size = Math.max(to - from, counts.length == 0 ? 1 : counts.length * 3 / 2);
    int newFirst = number < first ? to - size : from;
    memory.accept(Long.BYTES * (long) (size - counts.length));
    long[] larger = new long[size];
    System.arraycopy(counts, 0, larger, first - newFirst, counts.length);
    counts = larger;
    first = newFirst;
  }

  public void add(Counts other) {
    for (int position = 0; position < other.counts.length; position++) {
      if (other.counts[position] != 0) {
        add(other.first + position, other.counts[position]);
      }
    }
  }

  public long at(int number) {
    int position = number - first;
    return position < 0 || position >= counts.length ? 0 : counts[position];
  }

  public long total() {
    long total = 0;
    for (long count : counts) {
      total += count;
    }
    return total;
  }

  /** The least number that may have a count. */
  public int from() {
    return first;
  }

  /** The exclusive upper bound of the numbers that may have a count. */
  public int to() {
    return first + counts.length;
  }
}

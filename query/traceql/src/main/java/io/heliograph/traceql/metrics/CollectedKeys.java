package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.Quickselect;
import java.util.Arrays;

/** All keys that a pass finds in one range, with their weights. Confined to one thread. */
final class CollectedKeys {
  private static final int OBJECT_BYTES = 64;
  private static final long[] EMPTY = {};

  private final Counting counting;
  private final MemoryTracker memory;
  private long[] keys = EMPTY;

  /** Parallel to the keys; empty while each has the weight of one span. */
  private long[] weights = EMPTY;

  private int size;

  CollectedKeys(Counting counting, MemoryTracker memory) {
    memory.take(OBJECT_BYTES);
    this.counting = counting;
    this.memory = memory;
  }

  void add(long key, long weight) {
    if (size == keys.length) {
      keys = Arrays.copyOf(keys, memory.grow(size, size + 1, Long.BYTES));
    }
    if (weight != counting.unit || weights.length > 0) {
      setWeight(weight);
    }
    keys[size++] = key;
  }

  private void setWeight(long weight) {
    int before = weights.length;
    if (before <= size) {
      weights = Arrays.copyOf(weights, memory.grow(before, size + 1, Long.BYTES));
      Arrays.fill(weights, before, size, counting.unit);
    }
    weights[size] = weight;
  }

  int size() {
    return size;
  }

  long key(int index) {
    return keys[index];
  }

  long weight(int index) {
    return counting.at(weights, index);
  }

  /** The least key at which the sum of the weights, in the order of the keys, reaches a rank. */
  long select(long rank) {
    if (weights.length == 0) {
      int index = (int) ((rank - 1) / counting.unit);
      Quickselect.select(keys, size, index);
      return keys[index];
    }
    // The keys of a range have one sign, so their difference cannot overflow.
    long low = Arrays.stream(keys, 0, size).min().orElseThrow();
    long high = Arrays.stream(keys, 0, size).max().orElseThrow();
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (weightUpTo(middle) >= rank) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private long weightUpTo(long key) {
    long sum = 0;
    for (int i = 0; i < size; i++) {
      sum += keys[i] <= key ? weights[i] : 0;
    }
    return sum;
  }
}

package io.heliograph.analysis.explain.compare;

import io.heliograph.storage.table.LongMap;
import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;

/** A map from long to {@link PackedCounts}, without boxing. Confined to one thread. */
final class LongCounts {

  private final LongNumbers keys = new LongNumbers();
  private long[] counts = new long[8];

  /** Receives a key and its counts. */
  @FunctionalInterface
  interface Visitor {
    void accept(long key, long counts);
  }

  /** Adds to the counts of a key. */
  void add(long key, long increment) {
    int number = keys.number(key);
    if (number == counts.length) {
      counts = Arrays.copyOf(counts, 2 * number);
    }
    counts[number] += increment;
  }

  /** The number of distinct keys. */
  int size() {
    return keys.size();
  }

  long sizeBytes() {
    return keys.sizeBytes() + (long) Long.BYTES * counts.length;
  }

  /** Visits all keys in insertion order. */
  void forEach(Visitor visitor) {
    for (int number = 0; number < size(); number++) {
      visitor.accept(keys.key(number), counts[number]);
    }
  }

  /** The counts of a key; 0 if it was never added. */
  long get(long key) {
    int number = keys.find(key);
    return number == LongMap.ABSENT ? 0 : counts[number];
  }

  /** All keys in ascending order. */
  long[] ordered() {
    long[] ordered = new long[size()];
    Arrays.setAll(ordered, keys::key);
    Arrays.sort(ordered);
    return ordered;
  }
}

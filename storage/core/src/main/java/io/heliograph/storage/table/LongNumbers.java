package io.heliograph.storage.table;

import java.util.Arrays;

/**
 * Numbers distinct longs from 0 in insertion order. Caches the last key, because equal keys are
 * often adjacent. Confined to one thread.
 */
public final class LongNumbers {

  private final LongMap numbers = new LongMap(0);
  private long[] keys = new long[8];
  private int last;

  public int size() {
    return numbers.size();
  }

  public long sizeBytes() {
    return numbers.sizeBytes() + (long) Long.BYTES * keys.length;
  }

  public long key(int number) {
    return keys[number];
  }

  /** The number of a key, or {@link LongMap#ABSENT}. */
  public int find(long key) {
    return numbers.get(key);
  }

  /** The number of a key, which is added if it is new. */
  public int number(long key) {
    int size = numbers.size();
    if (size == 0 || keys[last] != key) {
      int known = numbers.putIfAbsent(key, size);
      last = known == LongMap.ABSENT ? size : known;
      if (last == keys.length) {
        keys = Arrays.copyOf(keys, 2 * size);
      }
      keys[last] = key;
    }
    return last;
  }
}

package io.heliograph.storage.table;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Arrays;

/**
 * A map from longs, such as span IDs, to non-negative ints, using open addressing with linear
 * probing. Confined to one thread.
 */
public final class LongMap {

  public static final int ABSENT = -1;

  /** Spreads keys over a table by their upper bits. Odd, with well mixed bits: the golden ratio. */
  public static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private long[] keys;
  private int[] values;
  private int shift;
  private int size;

  public LongMap(int expectedSize) {
    int capacity = Integer.highestOneBit(Math.max(8, expectedSize) * 2 - 1) * 2;
    checkArgument(capacity > 0, "too many keys: %s", expectedSize);
    allocate(capacity);
  }

  private void allocate(int capacity) {
    keys = new long[capacity];
    values = new int[capacity];
    Arrays.fill(values, ABSENT);
    shift = Long.SIZE - Integer.numberOfTrailingZeros(capacity);
  }

  public int size() {
    return size;
  }

  public long sizeBytes() {
    return (long) keys.length * (Long.BYTES + Integer.BYTES);
  }

  /** The value of {@code key}, or {@link #ABSENT}. */
  public int get(long key) {
    return values[slot(key)];
  }

  /**
   * Stores a value for {@code key} if it has none.
   *
   * @return the existing value, or {@link #ABSENT}
   */
  public int putIfAbsent(long key, int value) {
    int slot = slot(key);
    int old = values[slot];
    if (old == ABSENT) {
      keys[slot] = key;
      values[slot] = value;
      if (++size > keys.length / 2) {
        rehash();
      }
    }
    return old;
  }

  private int slot(long key) {
    int mask = keys.length - 1;
    int slot = (int) ((key * MULTIPLIER) >>> shift);
    while (values[slot] != ABSENT && keys[slot] != key) {
      slot = slot + 1 & mask;
    }
    return slot;
  }

  private void rehash() {
    long[] oldKeys = keys;
    int[] oldValues = values;
    allocate(Math.multiplyExact(oldKeys.length, 2));
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldValues[i] != ABSENT) {
        int slot = slot(oldKeys[i]);
        keys[slot] = oldKeys[i];
        values[slot] = oldValues[i];
      }
    }
  }
}

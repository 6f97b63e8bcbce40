package io.heliograph.wire;

import java.util.Arrays;
import java.util.Objects;

/**
 * A growable list of longs, such as the decoded values of a repeated field in the order sent.
 *
 * <p>Mutable and reused by the view that owns it. Confined to one thread.
 */
public final class Longs {
  private long[] values = new long[16];
  private int size;

  /** Removes all values. */
  public void clear() {
    size = 0;
  }

  /** Appends {@code value}. */
  public void add(long value) {
    if (size == values.length) {
      values = Arrays.copyOf(values, size * 2);
    }
    values[size++] = value;
  }

  /** Number of values. */
  public int size() {
    return size;
  }

  /** The value at {@code index}. */
  public long at(int index) {
    return values[Objects.checkIndex(index, size)];
  }

  /** The backing array. Only the first {@link #size} elements are valid. */
  public long[] array() {
    return values;
  }

  /** A copy of the values. */
  public long[] toLongArray() {
    return Arrays.copyOf(values, size);
  }
}

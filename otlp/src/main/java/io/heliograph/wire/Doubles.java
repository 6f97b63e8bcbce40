package io.heliograph.wire;

import java.util.Arrays;
import java.util.Objects;

/**
 * The numbers of a repeated field, decoded, in the order sent.
 *
 * <p>Mutable and reused by the view that owns it. Confined to one thread.
 */
public final class Doubles {
  private double[] values = new double[16];
  private int size;

  /** Removes all values. */
  public void clear() {
    size = 0;
  }

  /** Appends {@code value}. */
  public void add(double value) {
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
  public double at(int index) {
    return values[Objects.checkIndex(index, size)];
  }
}

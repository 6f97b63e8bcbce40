package io.heliograph.logql.metric;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.storage.table.Quickselect;
import java.util.Arrays;

/** All values, for an exact quantile. */
final class QuantileValues implements PartialAggregate {

  /** The values as keys that are ordered like the numbers. NaN is first, as in Loki. */
  private long[] keys = new long[2];

  private int size;

  @Override
  public PartialAggregate empty() {
    return new QuantileValues();
  }

  @Override
  public void add(double value, long unixNanos, LinePositions positions, int row) {
    makeRoom(1);
    keys[size++] = Double.isNaN(value) ? Long.MIN_VALUE : flip(Double.doubleToRawLongBits(value));
  }

  /** Converts the bits of a double to a key, and back. */
  private static long flip(long bits) {
    return bits ^ ((bits >> 63) & Long.MAX_VALUE);
  }

  @Override
  public void merge(PartialAggregate other) {
    QuantileValues that = (QuantileValues) other;
    makeRoom(that.size);
    System.arraycopy(that.keys, 0, keys, size, that.size);
    size += that.size;
  }

  private void makeRoom(int additional) {
    int needed = Math.addExact(size, additional);
    if (needed > keys.length) {
      keys = Arrays.copyOf(keys, Math.max(needed, size + size / 2));
    }
  }

  /** Interpolates between the two nearest values; infinite for a quantile outside 0 to 1. */
  @Override
  public double value(RangeAggregation aggregation, long endUnixNanos) {
    double quantile = aggregation.parameter().orElseThrow();
    if (quantile < 0 || quantile > 1) {
      return quantile < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    double rank = quantile * (size - 1);
    int lower = (int) rank;
    Quickselect.select(keys, size, lower);
    long upper = keys[Math.min(lower + 1, size - 1)];
    for (int i = lower + 2; i < size; i++) {
      upper = Math.min(upper, keys[i]);
    }
    double weight = rank - lower;
    return Double.longBitsToDouble(flip(keys[lower])) * (1 - weight)
        + Double.longBitsToDouble(flip(upper)) * weight;
  }

  @Override
  public void writeTo(ByteOutput out) {
    out.varint(size);
    for (int i = 0; i < size; i++) {
      out.doubleBits(flip(keys[i]));
    }
  }

  @Override
  public int mergeFrom(ByteInput in) {
    int count = in.count();
    makeRoom(count);
    for (int i = 0; i < count; i++) {
      keys[size++] = flip(in.doubleBits());
    }
    return count;
  }

  @Override
  public int sizeBytes() {
    return 48;
  }

  /** Includes spare capacity and the copy that a window makes. */
  @Override
  public int lineBytes() {
    return 2 * Long.BYTES;
  }
}

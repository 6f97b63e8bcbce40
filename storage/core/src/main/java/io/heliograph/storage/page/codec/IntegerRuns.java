package io.heliograph.storage.page.codec;

import io.heliograph.storage.encoding.DamagedBytesException;
import java.util.Arrays;

/** Integers of which many are the same as the one before. Immutable. */
final class IntegerRuns implements StoredIntegers {

  /** One for each run. */
  private final long[] values;

  /** By run: the place behind its last integer. Ascending, the last one is the count. */
  private final int[] ends;

  /**
   * @param lengths of the runs, at least one
   * @throws DamagedBytesException if they don't add up to {@code count}, or one is empty
   */
  IntegerRuns(long[] values, long[] lengths, int count) {
    this.values = values;
    this.ends = new int[values.length];
    int end = 0;
    for (int run = 0; run < ends.length; run++) {
      if (lengths[run] <= 0 || lengths[run] > count - end) {
        throw new DamagedBytesException("run length: " + lengths[run]);
      }
      end += (int) lengths[run];
      ends[run] = end;
    }
    if (end != count) {
      throw new DamagedBytesException("values in runs: " + end + " (expected: " + count + ")");
    }
  }

  /** The same integer {@code count} times. */
  static IntegerRuns constant(long value, int count) {
    return new IntegerRuns(new long[] {value}, new long[] {count}, count);
  }

  @Override
  public int count() {
    return ends[ends.length - 1];
  }

  @Override
  public long sizeBytes() {
    return (long) (Long.BYTES + Integer.BYTES) * ends.length;
  }

  @Override
  public long at(int index) {
    int found = Arrays.binarySearch(ends, index + 1);
    return values[found < 0 ? -found - 1 : found];
  }

  @Override
  public void unpack(long[] target, int at) {
    int from = at;
    for (int run = 0; run < ends.length; run++) {
      Arrays.fill(target, from, at + ends[run], values[run]);
      from = at + ends[run];
    }
  }

  @Override
  public void scan(Visitor visitor) {
    for (int run = 0; run < ends.length; run++) {
      visitor.run(values[run], run == 0 ? 0 : ends[run - 1], ends[run]);
    }
  }
}

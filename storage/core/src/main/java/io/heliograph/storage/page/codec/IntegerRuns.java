package io.heliograph.storage.page.codec;

import io.heliograph.base.encoding.CorruptBytesException;
import java.util.Arrays;

/** Run-length encoded integers. Immutable. */
final class IntegerRuns implements StoredIntegers {

  /** The value of each run. */
  private final long[] values;

  /** The exclusive end position of each run. Ascending; the last one is the count. */
  private final int[] ends;

  /**
   * @param lengths the length of each run; there is at least one run
   * @throws CorruptBytesException if the lengths do not sum to {@code count}, or a run is empty
   */
  IntegerRuns(long[] values, long[] lengths, int count) {
    this.values = values;
    this.ends = new int[values.length];
    int end = 0;
    for (int run = 0; run < ends.length; run++) {
      if (lengths[run] <= 0 || lengths[run] > count - end) {
        throw new CorruptBytesException("invalid run length: " + lengths[run]);
      }
      end += (int) lengths[run];
      ends[run] = end;
    }
    if (end != count) {
      throw new CorruptBytesException(
          "wrong number of values in runs: " + end + " (expected: " + count + ")");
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
    return values[runOf(index)];
  }

  private int runOf(int index) {
    int found = Arrays.binarySearch(ends, index + 1);
    return found < 0 ? -found - 1 : found;
  }

  @Override
  public void read(int first, long selected, long[] target, int at) {
    int to = at;
    long rest = selected;
    for (int run = runOf(first); rest != 0; run++) {
      int length = ends[run] - first;
      long inRun = length >= Long.SIZE ? rest : rest & ((1L << length) - 1);
      int from = to;
      to += Long.bitCount(inRun);
      Arrays.fill(target, from, to, values[run]);
      rest ^= inRun;
    }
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

package io.heliograph.storage.page;

import static java.util.Objects.checkIndex;

import io.heliograph.base.encoding.Growth;
import io.heliograph.storage.page.codec.ColumnEncoding;
import io.heliograph.storage.page.codec.SectionWriter;
import java.util.Arrays;

/** Collects 64-bit integers. Confined to the thread of its page builder. */
public final class LongColumnBuilder extends ColumnBuilder {

  private static final int INITIAL = 16;

  private long[] values = new long[INITIAL];
  private int count;

  LongColumnBuilder(ColumnKey key) {
    super(key, ColumnKind.LONG);
  }

  public void add(long value) {
    if (count == values.length) {
      values = Arrays.copyOf(values, Growth.size(count, count + 1));
    }
    values[count++] = value;
  }

  /** A value added since the page began. */
  public long at(int index) {
    return values[checkIndex(index, count)];
  }

  @Override
  public int count() {
    return count;
  }

  @Override
  long sizeBytes() {
    return 8L * count;
  }

  @Override
  ColumnEncoding encode(SectionWriter out) {
    out.integers(values, count);
    long min = values[0];
    long max = values[0];
    for (int i = 1; i < count; i++) {
      min = Math.min(min, values[i]);
      max = Math.max(max, values[i]);
    }
    return new ColumnEncoding(0, 0, min, max);
  }

  @Override
  LongColumn snapshot() {
    return new LongColumn(values, count);
  }

  @Override
  void reset(boolean arraysShared) {
    if (arraysShared) {
      values = new long[INITIAL];
    }
    count = 0;
  }
}

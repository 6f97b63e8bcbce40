package io.heliograph.tracestore.tree;

import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;

/**
 * Placeholders for missing parent spans, each with the envelope of its children. Confined to the
 * reading thread.
 */
final class Placeholders {

  private final LongNumbers spanIds = new LongNumbers();
  private long[] starts = new long[4];
  private long[] ends = new long[4];

  /**
   * Extends a span ID's placeholder, creating it if needed, to cover a child. Returns its number.
   */
  int include(long spanId, long start, long end) {
    int before = size();
    int number = spanIds.number(spanId);
    if (number == starts.length) {
      starts = Arrays.copyOf(starts, 2 * number);
      ends = Arrays.copyOf(ends, 2 * number);
    }
    boolean isNew = number == before;
    starts[number] = isNew ? start : Math.min(starts[number], start);
    ends[number] = isNew ? end : Math.max(ends[number], end);
    return number;
  }

  int size() {
    return spanIds.size();
  }

  long spanId(int number) {
    return spanIds.key(number);
  }

  long start(int number) {
    return starts[number];
  }

  long end(int number) {
    return ends[number];
  }
}

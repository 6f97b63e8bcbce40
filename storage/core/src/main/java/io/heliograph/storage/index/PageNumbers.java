package io.heliograph.storage.index;

import java.util.Arrays;
import java.util.BitSet;

/** An optional numeric value for each page. Confined to the thread of its owner. */
final class PageNumbers {

  private final BitSet present = new BitSet();
  private long[] values = new long[16];

  void set(int page, long value) {
    if (page >= values.length) {
      values = Arrays.copyOf(values, Math.max(page + 1, 2 * values.length));
    }
    values[page] = value;
    present.set(page);
  }

  /** The pages that have the number. */
  PageCursor pages() {
    return new PageCursor(present);
  }

  long at(int page) {
    return values[page];
  }
}

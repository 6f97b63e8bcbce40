package io.heliograph.metricstore.head;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.SliceList;
import io.heliograph.wire.WireWriter;

/** Encodes a point's attributes as a KeyValueList, in the order in which they were sent. */
final class SentAttributes {

  private static final int SHORT_LENGTH_MAX = 0x7F;
  private static final int LONG_LENGTH_MAX = 0x3FFF;

  private SentAttributes() {}

  /**
   * A copy per attribute would be the largest cost of a sample. Adjacent attributes differ from the
   * list only in their tags, so they are copied at once, and their tags are then overwritten.
   */
  static void write(SliceList messages, WireWriter out) {
    int next = 0;
    while (next < messages.size()) {
      int first = next++;
      while (next < messages.size() && isAdjacent(messages, next)) {
        next++;
      }
      out.bytes(
          OtlpTag.Values.VALUES, messages.array(), messages.offset(first), messages.length(first));
      int from = end(messages, first);
      int shift = out.size() - from;
      out.raw(messages.array(), from, end(messages, next - 1) - from);
      for (int i = first; i < next - 1; i++) {
        out.array()[shift + end(messages, i)] = (byte) OtlpTag.Values.VALUES;
      }
    }
  }

  /** Whether only a tag and a length, in their shortest forms, follow the previous attribute. */
  private static boolean isAdjacent(SliceList messages, int index) {
    int length = messages.length(index);
    int gap = messages.offset(index) - end(messages, index - 1);
    return length <= LONG_LENGTH_MAX && gap == (length <= SHORT_LENGTH_MAX ? 2 : 3);
  }

  private static int end(SliceList messages, int index) {
    return messages.offset(index) + messages.length(index);
  }
}

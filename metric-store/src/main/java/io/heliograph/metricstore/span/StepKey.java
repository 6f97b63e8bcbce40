package io.heliograph.metricstore.span;

import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.Slice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A reusable byte key for a sum: a number and two strings. The first string is kept while the
 * second changes from span to span. Confined to one thread.
 */
final class StepKey {

  /*
   *   u8 number | u32 length of the first string | first string | second string
   */

  /** Each string becomes a label of several series in every step. Real names are far shorter. */
  static final int TEXT_BYTES_MAX = 1024;

  private static final int HEADER_BYTES = 5;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] bytes = new byte[256];
  private int firstEnd = HEADER_BYTES;
  private int length = HEADER_BYTES;

  /** Sets the first string. */
  void first(byte[] text, int offset, int wholeLength) {
    int textLength = keptLength(text, offset, wholeLength);
    firstEnd = HEADER_BYTES + textLength;
    ensure(firstEnd);
    INT.set(bytes, 1, textLength);
    System.arraycopy(text, offset, bytes, HEADER_BYTES, textLength);
    length = firstEnd;
  }

  /** Sets the number and the second string. */
  StepKey with(int number, Slice second) {
    int textLength = keptLength(second.array(), second.offset(), second.length());
    length = firstEnd + textLength;
    ensure(length);
    bytes[0] = (byte) number;
    System.arraycopy(second.array(), second.offset(), bytes, firstEnd, textLength);
    return this;
  }

  /** Returns a copy of a string, truncated as in a key. */
  static Bytes kept(Slice text) {
    return Bytes.copyOf(
        text.array(), text.offset(), keptLength(text.array(), text.offset(), text.length()));
  }

  /** Truncates a long string at a UTF-8 character boundary. */
  private static int keptLength(byte[] text, int offset, int length) {
    int kept = Math.min(length, TEXT_BYTES_MAX);
    while (kept < length && kept > 0 && (text[offset + kept] & 0xC0) == 0x80) {
      kept--;
    }
    return kept;
  }

  private void ensure(int needed) {
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * needed);
    }
  }

  byte[] bytes() {
    return bytes;
  }

  int length() {
    return length;
  }

  /** The number of a key that begins at an index. */
  static int number(byte[] data, int start) {
    return data[start];
  }

  /** Wraps the first string of a key. */
  static Slice first(byte[] data, int start, Slice into) {
    return into.wrap(data, start + HEADER_BYTES, (int) INT.get(data, start + 1));
  }

  /** Wraps the second string of a key. */
  static Slice second(byte[] data, int start, int length, Slice into) {
    int before = HEADER_BYTES + (int) INT.get(data, start + 1);
    return into.wrap(data, start + before, length - before);
  }
}

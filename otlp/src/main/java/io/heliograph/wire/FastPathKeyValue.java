package io.heliograph.wire;

/**
 * A fast path that reads the most common form of KeyValue without a view: a key followed by a
 * value, each shorter than 128 bytes, and nothing else. {@link KeyValueView} handles all forms.
 */
public final class FastPathKeyValue {

  /** Returned for a KeyValue that does not have this form. */
  public static final int OTHER = -1;

  /** A tag and a length of one byte each. */
  private static final int HEAD_BYTES = 2;

  /** The length of a varint of 63 bits. */
  private static final int INTEGER_BYTES_MAX = 9;

  private FastPathKeyValue() {}

  /** The key length of the KeyValue in {@code array[offset, offset + length)}, or OTHER. */
  public static int keyLength(byte[] array, int offset, int length) {
    if (length < 2 * HEAD_BYTES || array[offset] != OtlpTag.KeyValue.KEY) {
      return OTHER;
    }
    int keyLength = array[offset + 1];
    int valueLength = length - 2 * HEAD_BYTES - keyLength;
    if (keyLength < 0 || valueLength < 0) {
      return OTHER;
    }
    int value = offset + HEAD_BYTES + keyLength;
    return array[value] == OtlpTag.KeyValue.VALUE && array[value + 1] == valueLength
        ? keyLength
        : OTHER;
  }

  /** Where the key begins. */
  public static int keyOffset(int offset) {
    return offset + HEAD_BYTES;
  }

  /** Where the AnyValue begins; it ends with the KeyValue. */
  public static int valueOffset(int offset, int keyLength) {
    return offset + 2 * HEAD_BYTES + keyLength;
  }

  /**
   * The start of the string in the AnyValue in {@code array[value, end)}, if that contains only a
   * string shorter than 128 bytes; otherwise OTHER. The string ends where the AnyValue ends.
   */
  public static int textOffset(byte[] array, int value, int end) {
    int text = value + HEAD_BYTES;
    return text <= end
            && array[value] == OtlpTag.AnyValue.STRING_VALUE
            && array[value + 1] == end - text
        ? text
        : OTHER;
  }

  /**
   * The number in the AnyValue in {@code array[value, end)}, if that contains only a non-negative
   * integer; otherwise OTHER.
   */
  public static long integer(byte[] array, int value, int end) {
    int bytes = end - value - 1;
    if (bytes < 1
        || bytes > INTEGER_BYTES_MAX
        || array[value] != OtlpTag.AnyValue.INT_VALUE
        || array[end - 1] < 0) {
      return OTHER;
    }
    long number = array[end - 1];
    for (int at = end - 2; at > value; at--) {
      if (array[at] >= 0) {
        return OTHER;
      }
      number = (number << 7) | (array[at] & 0x7F);
    }
    return number;
  }
}

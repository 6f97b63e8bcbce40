package io.heliograph.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/**
 * A range of a byte array: a string, bytes or a message in its encoded form. An absent slice has
 * length 0; {@link #isPresent} distinguishes it from an empty one.
 *
 * <p>Mutable and reused by the view that owns it, so callers must copy bytes that they keep. An
 * absent slice may still reference its previous array. Confined to one thread.
 */
public final class Slice {
  private static final byte[] EMPTY = new byte[0];

  private byte[] array = EMPTY;
  private int offset;
  private int length;
  private boolean present;

  /** Whether {@link #array} is a private copy, with room to append. */
  private boolean merged;

  /** Points this slice at {@code array[offset, offset + length)}. */
  public Slice wrap(byte[] array, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, array.length);
    pointAt(array, offset, length);
    return this;
  }

  /** Points this slice at a new array with the UTF-8 of a string. */
  public Slice wrapUtf8(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return wrap(bytes, 0, bytes.length);
  }

  @SuppressWarnings("ReferenceEquality") // Storing the same array again costs a write barrier.
  private void pointAt(byte[] array, int offset, int length) {
    if (this.array != array) {
      this.array = array;
    }
    this.offset = offset;
    this.length = length;
    present = true;
    merged = false;
  }

  /** Points this slice at the same bytes as {@code other}. */
  public Slice wrap(Slice other) {
    pointAt(other.array, other.offset, other.length);
    present = other.present;
    return this;
  }

  /** Points this slice at the content of the cursor's current length-delimited field. */
  public Slice wrap(WireCursor field) {
    pointAt(field.array(), field.offset(), field.length());
    return this;
  }

  /** Makes this slice absent. */
  public void clear() {
    offset = 0;
    length = 0;
    present = false;
    merged = false;
  }

  /**
   * Adds the cursor's current field as an occurrence of a singular message. The first occurrence is
   * referenced in place. Later ones are merged, which in protobuf means concatenating them in a
   * copy.
   *
   * @throws MalformedOtlpException if an occurrence is not well-formed by itself, even if the
   *     concatenation would be
   */
  public void merge(WireCursor field) {
    if (!present) {
      wrap(field);
      return;
    }
    if (!merged) {
      WireCursor.requireFields(array, offset, length);
    }
    WireCursor.requireFields(field.array(), field.offset(), field.length());
    append(field.array(), field.offset(), field.length());
  }

  private void append(byte[] tail, int tailOffset, int tailLength) {
    int total = Math.addExact(length, tailLength);
    if (!merged || total > array.length) {
      byte[] copy = new byte[Math.max(total, (int) Math.min(2L * length, Integer.MAX_VALUE - 8))];
      System.arraycopy(array, offset, copy, 0, length);
      array = copy;
      offset = 0;
      merged = true;
    }
    System.arraycopy(tail, tailOffset, array, length, tailLength);
    length = total;
  }

  /** The array that holds the bytes; usually the request's. */
  public byte[] array() {
    return array;
  }

  /** Index of the first byte in {@link #array}. */
  public int offset() {
    return offset;
  }

  /** Number of bytes. */
  public int length() {
    return length;
  }

  /** Index in {@link #array} after the last byte. */
  public int end() {
    return offset + length;
  }

  /** Whether the field occurred, even if it was empty. */
  public boolean isPresent() {
    return present;
  }

  /** Whether there are no bytes. */
  public boolean isEmpty() {
    return length == 0;
  }

  /** The byte at {@code index}, counted from the slice's beginning. */
  public byte byteAt(int index) {
    return array[offset + Objects.checkIndex(index, length)];
  }

  /** Whether the bytes equal {@code other}'s. */
  public boolean contentEquals(Slice other) {
    return Arrays.equals(
        array, offset, offset + length, other.array, other.offset, other.offset + other.length);
  }

  /** Whether the bytes are exactly {@code other}. */
  public boolean contentEquals(byte[] other) {
    return Arrays.equals(array, offset, offset + length, other, 0, other.length);
  }

  /** A copy of the bytes. */
  public byte[] toByteArray() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }

  /** Decodes the bytes as a string; invalid UTF-8 becomes U+FFFD. */
  public String utf8() {
    return new String(array, offset, length, StandardCharsets.UTF_8);
  }

  /** Decodes the whole characters within the first {@code bytesMax} bytes. */
  public String utf8(int bytesMax) {
    int kept = Utf8.prefixLength(array, offset, length, bytesMax);
    return new String(array, offset, kept, StandardCharsets.UTF_8);
  }

  /** {@inheritDoc} The bytes as text: for messages and debuggers. */
  @Override
  public String toString() {
    return utf8();
  }
}

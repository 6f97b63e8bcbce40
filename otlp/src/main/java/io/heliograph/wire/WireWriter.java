package io.heliograph.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes protobuf messages into a growing byte array.
 *
 * <p>A nested message is opened with {@link #begin} and closed with {@link #end}; its length is
 * filled in at the end, and the content is moved if the length needs more than one byte. Fields are
 * written in the order of the calls. The plain methods always write; those named {@code
 * ...UnlessDefault} omit default values, which is right for proto3 fields without presence.
 *
 * <p>Mutable and reusable: {@link #reset} keeps the array. Confined to one thread.
 */
public final class WireWriter {
  private static final int CAPACITY_MAX = Integer.MAX_VALUE - 8;

  /** The greatest tag or length whose varint is one byte. */
  private static final int ONE_BYTE_MAX = 0x7F;

  /** The size of a one-byte tag plus a one-byte length. */
  private static final int HEAD_BYTES = 2;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] array;
  private int size;
  private int[] open = new int[16];
  private int depth;

  /** Starts with room for 1 KiB. */
  public WireWriter() {
    this(1024);
  }

  /** Starts with room for {@code capacityBytes}. */
  public WireWriter(int capacityBytes) {
    array = new byte[capacityBytes];
  }

  /** Clears the output. */
  public WireWriter reset() {
    size = 0;
    depth = 0;
    return this;
  }

  /** Bytes written, without the lengths of messages that are still open. */
  public int size() {
    return size;
  }

  /**
   * The backing array, with the output in its first {@link #size} bytes. Valid until the next
   * write.
   */
  public byte[] array() {
    return array;
  }

  /** A copy of the output. */
  public byte[] toByteArray() {
    assert depth == 0 : "open messages: " + depth;
    return Arrays.copyOf(array, size);
  }

  /** Opens a nested message, or a packed field, as the field {@code tag}. */
  public WireWriter begin(int tag) {
    assert WireType.of(tag) == WireType.LENGTH_DELIMITED;
    varintValue(tag);
    ensure(1);
    size++;
    if (depth == open.length) {
      open = Arrays.copyOf(open, depth * 2);
    }
    open[depth++] = size;
    return this;
  }

  /** Closes the innermost field that {@link #begin} opened. */
  public WireWriter end() {
    int start = open[--depth];
    int length = size - start;
    if (length <= ONE_BYTE_MAX) {
      array[start - 1] = (byte) length;
      return this;
    }
    int extra = varintSize(length) - 1;
    ensure(extra);
    System.arraycopy(array, start, array, start + extra, length);
    size = start - 1;
    varintValue(length);
    size += length;
    return this;
  }

  /** Writes an int64, uint64, enum, int32 or uint32. A negative int32 must be sign-extended. */
  public WireWriter varint(int tag, long value) {
    assert WireType.of(tag) == WireType.VARINT;
    varintValue(tag);
    varintValue(value);
    return this;
  }

  public WireWriter varintUnlessDefault(int tag, long value) {
    return value == 0 ? this : varint(tag, value);
  }

  public WireWriter bool(int tag, boolean value) {
    return varint(tag, value ? 1 : 0);
  }

  public WireWriter boolUnlessDefault(int tag, boolean value) {
    return value ? varint(tag, 1) : this;
  }

  /** Writes a sint32 (zigzag). */
  public WireWriter sint32(int tag, int value) {
    return varint(tag, ((value << 1) ^ (value >> 31)) & 0xFFFF_FFFFL);
  }

  public WireWriter sint32UnlessDefault(int tag, int value) {
    return value == 0 ? this : sint32(tag, value);
  }

  public WireWriter fixed32(int tag, int value) {
    assert WireType.of(tag) == WireType.FIXED32;
    varintValue(tag);
    ensure(Integer.BYTES);
    INT.set(array, size, value);
    size += Integer.BYTES;
    return this;
  }

  public WireWriter fixed32UnlessDefault(int tag, int value) {
    return value == 0 ? this : fixed32(tag, value);
  }

  /** Writes a fixed64 or sfixed64. */
  public WireWriter fixed64(int tag, long value) {
    assert WireType.of(tag) == WireType.FIXED64;
    varintValue(tag);
    fixed64Value(value);
    return this;
  }

  public WireWriter fixed64UnlessDefault(int tag, long value) {
    return value == 0 ? this : fixed64(tag, value);
  }

  /** Writes a double, preserving its exact bits. */
  public WireWriter float64(int tag, double value) {
    return fixed64(tag, Double.doubleToRawLongBits(value));
  }

  /** Writes bytes, a string that is UTF-8 already, or a whole message. */
  public WireWriter bytes(int tag, byte[] value, int offset, int length) {
    assert WireType.of(tag) == WireType.LENGTH_DELIMITED;
    if ((tag | length) >>> 7 == 0) {
      ensure(HEAD_BYTES + length);
      size = putShort(size, tag, value, offset, length);
      return this;
    }
    varintValue(tag);
    varintValue(length);
    return raw(value, offset, length);
  }

  /** Writes a KeyValue whose value is a string; both are UTF-8 already. */
  public WireWriter stringAttribute(int tag, Slice key, Slice value) {
    long length = 3L * HEAD_BYTES + key.length() + value.length();
    if (tag > ONE_BYTE_MAX || length > ONE_BYTE_MAX) {
      begin(tag).bytes(OtlpTag.KeyValue.KEY, key).begin(OtlpTag.KeyValue.VALUE);
      return bytes(OtlpTag.AnyValue.STRING_VALUE, value).end().end();
    }
    ensure(HEAD_BYTES + (int) length);
    int at = putHead(size, tag, (int) length);
    at = putShort(at, OtlpTag.KeyValue.KEY, key.array(), key.offset(), key.length());
    at = putHead(at, OtlpTag.KeyValue.VALUE, HEAD_BYTES + value.length());
    size =
        putShort(at, OtlpTag.AnyValue.STRING_VALUE, value.array(), value.offset(), value.length());
    return this;
  }

  /** Writes a field whose tag and length take one byte each, and returns its end. */
  private int putShort(int at, int tag, byte[] value, int offset, int length) {
    int content = putHead(at, tag, length);
    ShortCopy.append(value, offset, array, content, length);
    return content + length;
  }

  private int putHead(int at, int tag, int length) {
    array[at] = (byte) tag;
    array[at + 1] = (byte) length;
    return at + HEAD_BYTES;
  }

  public WireWriter bytes(int tag, byte[] value) {
    return bytes(tag, value, 0, value.length);
  }

  /** Writes the bytes of {@code value}, even if it is empty or absent. */
  public WireWriter bytes(int tag, Slice value) {
    return bytes(tag, value.array(), value.offset(), value.length());
  }

  public WireWriter bytesUnlessDefault(int tag, Slice value) {
    return value.isEmpty() ? this : bytes(tag, value);
  }

  /** Writes {@code value} unless it is absent, even if it is empty. For message fields. */
  public WireWriter bytesIfPresent(int tag, Slice value) {
    return value.isPresent() ? bytes(tag, value) : this;
  }

  /** Writes a string; a lone surrogate becomes a question mark. */
  public WireWriter string(int tag, String value) {
    return bytes(tag, value.getBytes(StandardCharsets.UTF_8));
  }

  public WireWriter stringUnlessDefault(int tag, String value) {
    return value.isEmpty() ? this : string(tag, value);
  }

  /** Writes numbers as a packed field of fixed64; nothing if there are none. */
  public WireWriter packedFixed64(int tag, Longs values) {
    if (values.size() > 0) {
      packedHeader(tag, values.size());
      for (int i = 0; i < values.size(); i++) {
        fixed64Value(values.at(i));
      }
    }
    return this;
  }

  /** Writes numbers as a packed field of uint64; nothing if there are none. */
  public WireWriter packedVarints(int tag, Longs values) {
    if (values.size() > 0) {
      begin(tag);
      for (int i = 0; i < values.size(); i++) {
        varintValue(values.at(i));
      }
      end();
    }
    return this;
  }

  /** Appends already encoded fields unchanged. */
  public WireWriter raw(byte[] value, int offset, int length) {
    ensure(length);
    System.arraycopy(value, offset, array, size, length);
    size += length;
    return this;
  }

  /** Writes a varint without a tag: an element of a packed field that is open. */
  public WireWriter varintValue(long value) {
    ensure(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      array[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[size++] = (byte) rest;
    return this;
  }

  /** Writes 8 bytes without a tag: an element of a packed field that is open. */
  public WireWriter fixed64Value(long value) {
    ensure(Long.BYTES);
    LONG.set(array, size, value);
    size += Long.BYTES;
    return this;
  }

  /** Bytes that {@code value} takes as a varint. */
  static int varintSize(long value) {
    return (63 - Long.numberOfLeadingZeros(value | 1)) / 7 + 1;
  }

  private void packedHeader(int tag, int count) {
    assert WireType.of(tag) == WireType.LENGTH_DELIMITED;
    varintValue(tag);
    varintValue((long) count * Long.BYTES);
  }

  private void ensure(int bytes) {
    if (bytes > array.length - size) {
      long needed = (long) size + bytes;
      if (needed > CAPACITY_MAX) {
        throw new IllegalStateException(
            "message too large: " + needed + " bytes (expected: at most " + CAPACITY_MAX + ")");
      }
      array = Arrays.copyOf(array, (int) Math.min(CAPACITY_MAX, Math.max(needed, 2L * size)));
    }
  }
}

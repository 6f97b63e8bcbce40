package io.heliograph.base.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Reads little-endian bytes. Invalid or truncated input causes a {@link CorruptBytesException}.
 * Confined to one thread.
 */
public final class ByteInput {

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] array;
  private final int end;
  private int position;

  public ByteInput(byte[] array) {
    this(array, 0);
  }

  /** Reads from {@code offset} to the end of the array. */
  public ByteInput(byte[] array, int offset) {
    this(array, offset, array.length - offset);
  }

  public ByteInput(byte[] array, int offset, int length) {
    if (offset < 0 || length < 0 || length > array.length - offset) {
      throw new CorruptBytesException(
          "byte range is out of bounds: "
              + length
              + " from "
              + offset
              + " (expected: within "
              + array.length
              + ")");
    }
    this.array = array;
    this.position = offset;
    this.end = offset + length;
  }

  public byte[] array() {
    return array;
  }

  public int position() {
    return position;
  }

  public int remaining() {
    return end - position;
  }

  /** Skips {@code count} bytes and returns where they begin. */
  public int skip(int count) {
    if (count < 0 || count > remaining()) {
      throw new CorruptBytesException(
          "data is truncated; bytes needed: " + count + " (expected: <= " + remaining() + ")");
    }
    int start = position;
    position += count;
    return start;
  }

  /** Reads a copy of the next {@code count} bytes. */
  public byte[] bytes(int count) {
    int start = skip(count);
    return Arrays.copyOfRange(array, start, position);
  }

  /** Reads a copy of a length-prefixed byte string. */
  public byte[] byteString() {
    return bytes(size());
  }

  /** Reads a string written by {@link ByteOutput#string}. */
  public String string() {
    return new String(byteString(), UTF_8);
  }

  public int u8() {
    return array[skip(1)] & 0xff;
  }

  public int u32() {
    return (int) INT.get(array, skip(4));
  }

  public long u64() {
    return (long) LONG.get(array, skip(8));
  }

  public UUID uuid() {
    return new UUID(u64(), u64());
  }

  public long varint() {
    long value = 0;
    int at = position;
    for (int shift = 0; shift < Long.SIZE && at < end; shift += 7) {
      byte next = array[at++];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        position = at;
        return value;
      }
    }
    throw new CorruptBytesException(
        "varint is truncated or too long; bytes read: "
            + (at - position)
            + " (expected: a complete varint of at most 10 bytes)");
  }

  public long zigzag() {
    return ZigZag.decode(varint());
  }

  /** Reads the raw bits of a double. */
  public long doubleBits() {
    return Long.reverseBytes(varint());
  }

  /** Reads a varint that must be a non-negative int. Check a tighter bound before allocating. */
  public int size() {
    return size("size", Integer.MAX_VALUE);
  }

  /** Reads the number of elements that follow, each of which takes at least one byte. */
  public int count() {
    return size("count", remaining());
  }

  /** Reads the output of {@link ByteOutput#list} into a mutable list. */
  public <T> List<T> list(Supplier<T> element) {
    List<T> elements = new ArrayList<>();
    for (int remaining = count(); remaining > 0; remaining--) {
      elements.add(element.get());
    }
    return elements;
  }

  /** Reads a varint that must be from 0 to {@code max}. */
  public int size(String subject, int max) {
    long value = varint();
    if (value < 0 || value > max) {
      throw new CorruptBytesException(subject + ": " + value + " (expected: 0 to " + max + ")");
    }
    return (int) value;
  }
}

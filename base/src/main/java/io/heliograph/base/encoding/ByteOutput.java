package io.heliograph.base.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collection;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A growing little-endian byte buffer, read by {@link ByteInput}. Confined to one thread. */
public final class ByteOutput {

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final IntConsumer beforeGrowth;
  private byte[] array;
  private int length;

  public ByteOutput(int capacity) {
    this(capacity, _ -> {});
  }

  /**
   * @param capacity the initial capacity in bytes
   * @param beforeGrowth gets the needed length before the array grows, and can throw to prevent it
   */
  public ByteOutput(int capacity, IntConsumer beforeGrowth) {
    this.beforeGrowth = beforeGrowth;
    array = new byte[capacity];
  }

  /** The backing array, of which the first {@link #length()} bytes are valid. */
  public byte[] array() {
    return array;
  }

  public int length() {
    return length;
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(array, length);
  }

  public void clear() {
    length = 0;
  }

  /** Makes room for {@code extraBytes} bytes, so that the array may be written to directly. */
  public byte[] reserve(int extraBytes) {
    int needed = Math.addExact(length, extraBytes);
    if (needed > array.length) {
      beforeGrowth.accept(needed);
      array = Arrays.copyOf(array, Growth.size(array.length, needed));
    }
    return array;
  }

  /** Advances the length past bytes that were written directly to the array. */
  public void advance(int extraBytes) {
    length += extraBytes;
    assert length <= array.length : "advanced beyond what was reserved";
  }

  public void u8(int value) {
    reserve(1)[length++] = (byte) value;
  }

  public void u32(int value) {
    INT.set(reserve(4), length, value);
    length += 4;
  }

  public void u64(long value) {
    LONG.set(reserve(8), length, value);
    length += 8;
  }

  /** Writes two u64 values, the most significant first. */
  public void uuid(UUID id) {
    u64(id.getMostSignificantBits());
    u64(id.getLeastSignificantBits());
  }

  /** Writes an unsigned LEB128 number of at most ten bytes. */
  public void varint(long value) {
    byte[] target = reserve(10);
    int next = length;
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      target[next++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    target[next++] = (byte) rest;
    length = next;
  }

  /** Writes a signed number. Values near zero take few bytes. */
  public void zigzag(long value) {
    varint(ZigZag.encode(value));
  }

  /** Writes the raw bits of a double. Round values take few bytes. */
  public void doubleBits(long bits) {
    varint(Long.reverseBytes(bits));
  }

  public void bytes(byte[] source) {
    bytes(source, 0, source.length);
  }

  public void bytes(ByteOutput source) {
    bytes(source.array, 0, source.length);
  }

  public void bytes(byte[] source, int offset, int count) {
    System.arraycopy(source, offset, reserve(count), length, count);
    length += count;
  }

  /** Writes a length-prefixed byte string. */
  public void byteString(byte[] source) {
    byteString(source, 0, source.length);
  }

  public void byteString(ByteOutput source) {
    byteString(source.array, 0, source.length);
  }

  public void byteString(byte[] source, int offset, int count) {
    varint(count);
    bytes(source, offset, count);
  }

  /** Writes a length-prefixed UTF-8 string. */
  public void string(String value) {
    byteString(value.getBytes(UTF_8));
  }

  /** Writes the number of elements, and then lets {@code element} write each. */
  public <T> void list(Collection<T> elements, Consumer<T> element) {
    varint(elements.size());
    elements.forEach(element);
  }

  /** The number of bytes that {@link #varint} writes for a value. */
  public static int varintLength(long value) {
    return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
  }
}

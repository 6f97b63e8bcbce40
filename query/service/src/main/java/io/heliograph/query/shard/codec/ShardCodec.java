package io.heliograph.query.shard.codec;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Encodes and decodes the values of one type. Each value takes at least one byte, and a single zero
 * byte decodes to the type's zero or empty value. Thread-safe.
 */
public final class ShardCodec<T> {

  private static final int INITIAL_BYTES = 256;

  private final BiConsumer<T, ByteOutput> writer;
  private final Function<ByteInput, T> reader;

  ShardCodec(BiConsumer<T, ByteOutput> writer, Function<ByteInput, T> reader) {
    this.writer = writer;
    this.reader = reader;
  }

  public void write(T value, ByteOutput out) {
    writer.accept(value, out);
  }

  /**
   * Reads one value.
   *
   * @throws io.heliograph.base.encoding.CorruptBytesException if the bytes are invalid
   */
  public T read(ByteInput in) {
    return reader.apply(in);
  }

  public byte[] encode(T value) {
    ByteOutput out = new ByteOutput(INITIAL_BYTES);
    write(value, out);
    return out.toByteArray();
  }

  /** Decodes the result of {@link #encode}. */
  public T decode(byte[] bytes) {
    return read(new ByteInput(bytes));
  }

  /** A codec that represents another type as this one. */
  <U> ShardCodec<U> map(Function<U, T> to, Function<T, U> from) {
    return new ShardCodec<>(
        (value, out) -> write(to.apply(value), out), in -> from.apply(read(in)));
  }

  /** Adds a length prefix, so that a reader can skip trailing bytes that it does not know. */
  ShardCodec<T> delimited() {
    return new ShardCodec<>(
        this::writeDelimited,
        in -> {
          int length = in.size();
          return read(new ByteInput(in.array(), in.skip(length), length));
        });
  }

  /** Most lengths take one byte. The content is moved only if the prefix is longer. */
  private void writeDelimited(T value, ByteOutput out) {
    int prefix = out.length();
    out.u8(0);
    write(value, out);
    int length = out.length() - prefix - 1;
    int extra = ByteOutput.varintLength(length) - 1;
    byte[] bytes = out.reserve(extra);
    if (extra > 0) {
      System.arraycopy(bytes, prefix + 1, bytes, prefix + 1 + extra, length);
      out.advance(extra);
    }
    for (int i = 0; i <= extra; i++) {
      bytes[prefix + i] = (byte) (((length >>> (7 * i)) & 0x7f) | (i < extra ? 0x80 : 0));
    }
  }

  /** This codec, for callers that know the type only through reflection. */
  @SuppressWarnings("unchecked") // The caller passes only values of the reflected type.
  ShardCodec<Object> untyped() {
    return (ShardCodec<Object>) this;
  }
}

package io.heliograph.tracestore.tree;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;

/** Buffers a known number of bytes into parts of about equal size. Confined to one thread. */
final class PartBuffer {

  private static final int PART_BYTES = 256 << 10;

  private final Consumer<ByteBuffer> parts;
  private long remainingBytes;
  private ByteBuffer part = ByteBuffer.allocate(0);

  /**
   * @param size total size of all parts
   */
  PartBuffer(long size, Consumer<ByteBuffer> parts) {
    this.remainingBytes = size;
    this.parts = parts;
  }

  /** Returns a little-endian buffer with zeroed space for the next {@code bytes}. */
  ByteBuffer next(int bytes) {
    if (part.remaining() < bytes) {
      flush();
      int size = (int) Math.min(remainingBytes, Math.max(bytes, PART_BYTES));
      part = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
    remainingBytes -= bytes;
    return part;
  }

  /** Emits the buffered bytes. */
  void flush() {
    if (part.position() > 0) {
      parts.accept(part.flip());
    }
  }
}

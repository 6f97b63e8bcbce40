package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.metricstore.paged.CompressedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Appends frames to a new file. Confined to one thread. */
final class FrameWriter implements AutoCloseable {

  private static final int BUFFER_BYTES = 256 << 10;

  /**
   * The file is fsynced in increments of this size, because a large fsync would delay the ingest
   * log's fsyncs and therefore the acknowledgements.
   */
  private static final int FSYNC_INTERVAL_BYTES = 4 << 20;

  private final FileChannel channel;
  private final ByteOutput buffer = new ByteOutput(BUFFER_BYTES + (64 << 10));
  private long flushedBytes;
  private long fsyncedBytes;

  private FrameWriter(FileChannel channel) {
    this.channel = channel;
  }

  static FrameWriter create(Path path) throws IOException {
    return new FrameWriter(
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE));
  }

  long position() {
    return flushedBytes + buffer.length();
  }

  /** Appends bytes without a frame. */
  void put(byte[] bytes, int length) throws IOException {
    buffer.bytes(bytes, 0, length);
    flushIfFull();
  }

  /** Appends a frame and returns its offset. */
  long putFrame(byte[] payload, int length) throws IOException {
    long offset = position();
    buffer.u32(length);
    buffer.u32(Checksum.of(payload, 0, length));
    buffer.bytes(payload, 0, length);
    flushIfFull();
    return offset;
  }

  /** Appends a frame of compressed bytes and returns its offset. */
  long putCompressed(ByteOutput raw, int level) throws IOException {
    byte[] payload = CompressedFrames.compress(raw, level);
    return putFrame(payload, payload.length);
  }

  /** Flushes and fsyncs the file. */
  void force() throws IOException {
    flush();
    channel.force(true);
  }

  private void flushIfFull() throws IOException {
    if (buffer.length() >= BUFFER_BYTES) {
      flush();
    }
    if (flushedBytes - fsyncedBytes >= FSYNC_INTERVAL_BYTES) {
      channel.force(false);
      fsyncedBytes = flushedBytes;
    }
  }

  private void flush() throws IOException {
    DurableFiles.writeFully(channel, ByteBuffer.wrap(buffer.array(), 0, buffer.length()));
    flushedBytes += buffer.length();
    buffer.clear();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

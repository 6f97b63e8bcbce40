package io.heliograph.ingestlog.file;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.FrameLayout;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Writes one new segment. After any {@link IOException} it must be closed and its file must never
 * be written or fsynced again. Confined to one thread.
 */
final class SegmentWriter implements AutoCloseable {

  /** One page of the kernel's page cache, filled with zeros. */
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(4096).asReadOnlyBuffer();

  private final Path directory;
  private final SegmentHeader header;
  private final FileChannel channel;
  private final ByteBuffer staging;
  private final byte[] frameHeader = new byte[FrameLayout.HEADER_BYTES_MAX];

  /** The length of the old content, if the file is reused from another segment. */
  private final long usedBytes;

  private long position;

  private SegmentWriter(
      Path directory,
      SegmentHeader header,
      FileChannel channel,
      long usedBytes,
      ByteBuffer staging) {
    this.directory = directory;
    this.header = header;
    this.channel = channel;
    this.staging = staging;
    this.usedBytes = usedBytes;
  }

  /**
   * Creates the segment under a temporary name. Frames can be added before {@link #publish}.
   *
   * @param spare the file of a deleted segment to overwrite, which is cheaper than a new file; null
   *     if there is none
   * @param staging direct buffer for writes; the caller owns it
   */
  static SegmentWriter create(
      Path directory, SegmentHeader header, @Nullable Path spare, ByteBuffer staging)
      throws IOException {
    Path temporary = temporary(directory, header);
    long usedBytes = 0;
    if (spare != null) {
      Files.move(spare, temporary, StandardCopyOption.ATOMIC_MOVE);
      usedBytes = Files.size(temporary);
    }
    FileChannel channel =
        FileChannel.open(temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    SegmentWriter writer =
        new SegmentWriter(directory, header, channel, usedBytes, staging.clear());
    try {
      writer.stage(SegmentLayout.encode(header));
      writer.flush();
    } catch (IOException e) {
      writer.abandon();
      throw e;
    }
    return writer;
  }

  private static Path temporary(Path directory, SegmentHeader header) {
    return directory.resolve(
        SegmentLayout.fileName(header.sequence()) + DurableFiles.TEMPORARY_SUFFIX);
  }

  /** Makes the segment and its name durable. */
  void publish() throws IOException {
    force();
    Files.move(temporary(directory, header), path(), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.forceDirectory(directory);
  }

  Path path() {
    return directory.resolve(SegmentLayout.fileName(header.sequence()));
  }

  /** The byte position after the last added frame. */
  long position() {
    return position;
  }

  void add(PendingAppend append, long offset, long durableOffset) throws IOException {
    stageHeader(append.header(offset, durableOffset));
    stage(ByteBuffer.wrap(append.stored(), append.storedOffset(), append.storedLength()));
    pad();
  }

  /** Adds a record that everything below {@code durableOffset} is durable. */
  void addMark(long durableOffset) throws IOException {
    int noCrc = FrameLayout.payloadCrc(frameHeader, 0, 0);
    stageHeader(
        new FrameHeader(durableOffset, durableOffset, 0, noCrc, 0, 0, 0, null, "", null, false));
  }

  private void stageHeader(FrameHeader frame) throws IOException {
    int length = FrameLayout.encode(header.marker(), frame, frameHeader);
    stage(ByteBuffer.wrap(frameHeader, 0, length));
  }

  private void pad() throws IOException {
    stage(ZEROS.slice(0, (int) (-position & FrameLayout.ALIGNMENT - 1)));
  }

  private void stage(ByteBuffer source) throws IOException {
    position += source.remaining();
    while (source.hasRemaining()) {
      if (!staging.hasRemaining()) {
        drain();
      }
      int count = Math.min(source.remaining(), staging.remaining());
      staging.put(staging.position(), source, source.position(), count);
      staging.position(staging.position() + count);
      source.position(source.position() + count);
    }
  }

  /** Writes all buffered bytes to the file, without an fsync. */
  void flush() throws IOException {
    long end = position;
    if (end < usedBytes && staging.position() > 0) {
      // Write the whole last page, or the kernel would first read its old content from disk.
      stage(ZEROS.slice(0, (int) (-end & ZEROS.capacity() - 1)));
      drain();
      position = end;
      channel.position(end);
    } else {
      drain();
    }
  }

  private void drain() throws IOException {
    DurableFiles.writeFully(channel, staging.flip());
    staging.clear();
  }

  /** Writes all buffered bytes and fsyncs the file. */
  void force() throws IOException {
    flush();
    channel.force(false);
  }

  /** Truncates the file after the last frame, removing old content and the last page's padding. */
  void truncateAfterLastFrame() throws IOException {
    if (position < channel.size()) {
      channel.truncate(position);
    }
  }

  /** Closes the file and deletes it if it was not published. */
  void abandon() {
    close();
    try {
      Files.deleteIfExists(temporary(directory, header));
    } catch (IOException e) {
      // Opening the log removes leftovers.
    }
  }

  /** Never fails: all data that matters has already been fsynced. */
  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // Safe to ignore: durability does not depend on closing.
    }
  }
}

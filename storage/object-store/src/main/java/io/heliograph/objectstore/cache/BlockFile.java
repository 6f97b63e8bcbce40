package io.heliograph.objectstore.cache;

import io.heliograph.base.encoding.Checksum;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The bytes of an extent in a file that is never fsynced. Checksums are kept on the heap, so that
 * cache corruption is not mistaken for object corruption. Each read opens its own channel, because
 * an interrupt may close it. Immutable.
 */
final class BlockFile {

  static final String SUFFIX = ".blocks";

  /** The smallest unit read from disk. Its checksums take 256 KiB of heap per GiB. */
  private static final int CHECKED_BYTES = 16 << 10;

  private final Path path;
  private final int sizeBytes;
  private final int[] checksums;

  private BlockFile(Path path, int sizeBytes, int[] checksums) {
    this.path = path;
    this.sizeBytes = sizeBytes;
    this.checksums = checksums;
  }

  /** Writes the file. A failure may leave a partial file. */
  static BlockFile write(Path path, byte[] bytes) throws IOException {
    Files.write(path, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    int[] checksums = new int[Math.ceilDiv(bytes.length, CHECKED_BYTES)];
    for (int i = 0; i < checksums.length; i++) {
      checksums[i] = checksum(bytes, i * CHECKED_BYTES);
    }
    return new BlockFile(path, bytes.length, checksums);
  }

  Path path() {
    return path;
  }

  void read(int position, byte[] target, int targetOffset, int length) throws IOException {
    Range checked =
        new Range(
            Range.floor(position, CHECKED_BYTES),
            Math.min(sizeBytes, Range.ceil((long) position + length, CHECKED_BYTES)));
    byte[] bytes = read(checked);
    for (int at = 0; at < bytes.length; at += CHECKED_BYTES) {
      if (checksum(bytes, at) != checksums[(int) ((checked.start() + at) / CHECKED_BYTES)]) {
        throw new IOException(path + " at offset " + (checked.start() + at) + ": wrong checksum");
      }
    }
    System.arraycopy(bytes, (int) (position - checked.start()), target, targetOffset, length);
  }

  private byte[] read(Range range) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(range.sizeBytes());
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      while (bytes.hasRemaining()) {
        if (channel.read(bytes, range.start() + bytes.position()) < 0) {
          throw new EOFException(path + ": truncated (expected: " + sizeBytes + " bytes)");
        }
      }
    }
    return bytes.array();
  }

  private static int checksum(byte[] bytes, int from) {
    return Checksum.of(bytes, from, Math.min(CHECKED_BYTES, bytes.length - from));
  }
}

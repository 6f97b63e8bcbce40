package io.heliograph.server.storage;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that is deleted when the disk runs out of space. Retention needs that space: the metric
 * store writes a manifest before it deletes blocks. Confined to one thread at a time.
 */
final class ReserveFile {

  private static final Logger LOG = LoggerFactory.getLogger(ReserveFile.class);
  private static final long BYTES_MAX = 4 << 20;

  private final Path file;
  private final DiskSpace disk;
  private boolean isPresent;
  private boolean hasFailed;

  ReserveFile(Path file, DiskSpace disk) {
    this.file = file;
    this.disk = disk;
    this.isPresent = Files.exists(file);
  }

  /** Deletes the file if the disk is exhausted, and writes it when there is space again. */
  void step() {
    long sizeBytes = Math.min(BYTES_MAX, disk.exhaustedBytes() / 2);
    try {
      if (isPresent && disk.isExhausted()) {
        isPresent = false;
        Files.deleteIfExists(file);
        LOG.warn(
            "disk is full: deleted {} so that retention can run; checkpoints are postponed", file);
      } else if (!isPresent && !disk.isFull() && disk.freeBytes() > 2 * disk.exhaustedBytes()) {
        isPresent = true;
        write((int) sizeBytes);
      }
    } catch (IOException e) {
      if (!hasFailed) {
        LOG.warn("cannot create or delete the disk reserve file {}: {}", file, e.toString());
      }
      hasFailed = true;
    }
  }

  private void write(int sizeBytes) throws IOException {
    // Random bytes take their space on a compressing file system too.
    byte[] content = new byte[sizeBytes];
    new SplittableRandom().nextBytes(content);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      // In parts: the JDK keeps a direct buffer as large as the largest write.
      for (int offset = 0; offset < sizeBytes; offset += 1 << 16) {
        DurableFiles.writeFully(
            channel, ByteBuffer.wrap(content, offset, Math.min(1 << 16, sizeBytes - offset)));
      }
    }
  }
}

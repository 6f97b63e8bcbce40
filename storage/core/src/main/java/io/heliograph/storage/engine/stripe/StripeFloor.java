package io.heliograph.storage.engine.stripe;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The file that records the offset up to which retention dropped a stripe's rows, so that a log
 * replay does not restore them. Little-endian: u32 magic, u32 version, u64 exclusive end offset,
 * u32 crc32c.
 */
public final class StripeFloor {

  private static final int MAGIC = 0x4c465048;
  private static final int VERSION = 1;
  private static final int LENGTH = 20;
  private static final String PREFIX = "floor-";

  private StripeFloor() {}

  public static void write(Path tenantDirectory, int logPartition, long endOffset) {
    ByteBuffer out = ByteBuffer.allocate(LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(MAGIC).putInt(VERSION).putLong(endOffset);
    out.putInt(checksum(out)).flip();
    Path file = file(tenantDirectory, logPartition);
    try {
      DurableFiles.writeAtomically(file, out);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write retention floor file: " + file, e);
    }
  }

  /**
   * The end offset; 0 if there is no file.
   *
   * @throws UnknownVersionException if another version of the program wrote it
   */
  public static long read(Path tenantDirectory, int logPartition) throws IOException {
    Path file = file(tenantDirectory, logPartition);
    if (!Files.exists(file)) {
      return 0;
    }
    byte[] content = Files.readAllBytes(file);
    ByteBuffer in = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
    if (content.length < LENGTH
        || in.getInt(0) != MAGIC
        || in.getInt(content.length - 4) != checksum(in)) {
      throw new CorruptFileException(
          file, 0, "invalid retention floor file (expected: 20 bytes with a valid checksum)");
    }
    UnknownVersionException.check(file, in.getInt(4), VERSION);
    return in.getLong(8);
  }

  /** Parses the log partition from a floor's file name; returns -1 for any other name. */
  public static int logPartition(String fileName) {
    return fileName.matches(PREFIX + "\\d{1,9}")
        ? Integer.parseInt(fileName.substring(PREFIX.length()))
        : -1;
  }

  static Path file(Path tenantDirectory, int logPartition) {
    return tenantDirectory.resolve(PREFIX + logPartition);
  }

  private static int checksum(ByteBuffer floor) {
    CRC32C crc = new CRC32C();
    crc.update(floor.duplicate().position(0).limit(floor.capacity() - 4));
    return (int) crc.getValue();
  }
}

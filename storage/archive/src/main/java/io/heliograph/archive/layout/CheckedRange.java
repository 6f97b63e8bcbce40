package io.heliograph.archive.layout;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.objectstore.ObjectStore;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Reads a byte range of an object sequentially and then verifies its checksum. Confined to one
 * thread.
 */
public final class CheckedRange implements AutoCloseable {

  private static final int BUFFER_BYTES = 128 << 10;

  private final String key;
  private final long offset;
  private final InputStream in;
  private final CRC32C crc = new CRC32C();
  private final byte[] buffer;

  private CheckedRange(String key, long offset, long length, InputStream in) {
    this.key = key;
    this.offset = offset;
    this.in = in;
    this.buffer = new byte[Math.clamp(length, 1, BUFFER_BYTES)];
  }

  public static CheckedRange open(ObjectStore store, String key, long offset, long length)
      throws IOException {
    InputStream in = length == 0 ? InputStream.nullInputStream() : store.read(key, offset, length);
    return new CheckedRange(key, offset, length, in);
  }

  /** Copies the next bytes. */
  public void copy(long length, OutputStream target) throws IOException {
    for (long remaining = length; remaining > 0; ) {
      int read = in.read(buffer, 0, (int) Math.min(remaining, buffer.length));
      if (read < 0) {
        throw new EOFException(
            "object " + key + " is truncated: " + remaining + " bytes are missing");
      }
      crc.update(buffer, 0, read);
      target.write(buffer, 0, read);
      remaining -= read;
    }
  }

  /**
   * @throws CorruptFileException if the bytes read do not match the checksum
   */
  public void check(int expected) {
    if ((int) crc.getValue() != expected) {
      throw new CorruptFileException(Path.of(key), offset, "checksum mismatch");
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}

package io.heliograph.base.file;

import java.io.IOException;
import java.util.zip.CRC32C;

/** Reads a whole file sequentially, in chunks. */
public final class FileChunks {

  private static final int CHUNK_BYTES = 1 << 20;

  /** Receives a chunk at the start of an array, which is reused. */
  public interface Sink {
    void take(byte[] chunk, int length) throws IOException;
  }

  private FileChunks() {}

  /** Passes all bytes to the sink in order, and returns their CRC-32C. */
  public static int read(ReadableFile file, Sink sink) throws IOException {
    long sizeBytes = file.sizeBytes();
    byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, sizeBytes)];
    CRC32C crc = new CRC32C();
    for (long position = 0; position < sizeBytes; position += chunk.length) {
      int length = (int) Math.min(chunk.length, sizeBytes - position);
      file.read(position, chunk, 0, length);
      crc.update(chunk, 0, length);
      sink.take(chunk, length);
    }
    return (int) crc.getValue();
  }

  /** The CRC-32C of all bytes. */
  public static int checksum(ReadableFile file) throws IOException {
    return read(file, (chunk, length) -> {});
  }
}

package io.heliograph.metricstore.paged;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.wire.Longs;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Numbered records that a writer needs again later. They move to a temporary file once they exceed
 * a buffer, so a small block creates no such file. Confined to one thread.
 */
public final class Spill implements AutoCloseable {

  private static final int BUFFER_BYTES = 2 << 20;

  private final Path path;
  private final int bufferBytes;
  private final ByteOutput buffer = new ByteOutput(1 << 10);

  /** The end of each record. A record is followed by its checksum. */
  private final Longs ends = new Longs();

  private @Nullable FileChannel file;
  private long fileBytes;

  Spill(Path path, int bufferBytes) {
    this.path = path;
    this.bufferBytes = bufferBytes;
  }

  /** A spill whose file is named after another, such as {@code 1f.block.index.tmp}. */
  public static Spill beside(Path target, String purpose) {
    String name = target.getFileName() + "." + purpose + DurableFiles.TEMPORARY_SUFFIX;
    return new Spill(target.resolveSibling(name), BUFFER_BYTES);
  }

  /** A spill for queries, which must also work on a full disk. */
  public static Spill inMemory() {
    return new Spill(Path.of("memory"), Integer.MAX_VALUE);
  }

  /** Appends a record and returns its number. */
  public int add(byte[] record) {
    buffer.bytes(record);
    buffer.u32(Checksum.of(record, 0, record.length));
    ends.add(fileBytes + buffer.length());
    if (buffer.length() > bufferBytes) {
      flush();
    }
    return ends.size() - 1;
  }

  private void flush() {
    try {
      if (file == null) {
        file =
            FileChannel.open(
                path,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
      }
      DurableFiles.writeFully(file, ByteBuffer.wrap(buffer.array(), 0, buffer.length()));
      fileBytes += buffer.length();
      buffer.clear();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write temporary file: " + path, e);
    }
  }

  /** Returns a copy of a record. */
  public byte[] read(int number) {
    long start = number == 0 ? 0 : ends.at(number - 1);
    int length = (int) (ends.at(number) - start) - Integer.BYTES;
    if (start >= fileBytes) {
      int from = (int) (start - fileBytes);
      return Arrays.copyOfRange(buffer.array(), from, from + length);
    }
    try {
      return readFile(start, length);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read temporary file: " + path, e);
    }
  }

  private byte[] readFile(long start, int length) throws IOException {
    byte[] bytes = new byte[length + Integer.BYTES];
    ByteBuffer target = ByteBuffer.wrap(bytes);
    while (target.hasRemaining()) {
      if (requireNonNull(file).read(target, start + target.position()) < 0) {
        throw new EOFException("file is truncated");
      }
    }
    if (new ByteInput(bytes, length).u32() != Checksum.of(bytes, 0, length)) {
      throw new IOException("checksum mismatch at offset " + start);
    }
    return Arrays.copyOf(bytes, length);
  }

  /** Deletes the file. */
  @Override
  public void close() {
    try {
      if (file != null) {
        file.close();
        file = null;
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete temporary file: " + path, e);
    }
  }
}

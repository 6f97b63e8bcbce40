package io.heliograph.archive.layout;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.objectstore.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Concatenates files into the content of one object. Thread-safe if the parts are. */
public final class JoinedContent implements Content {

  private static final int CHUNK_BYTES = 256 << 10;

  /** Reads a complete range of at most a few hundred KiB. */
  public interface Reader {
    byte[] read(long position, int length) throws IOException;
  }

  /** One of the files. */
  public record Part(long sizeBytes, Reader reader) {

    static Part of(ReadableFile file) {
      return new Part(
          file.sizeBytes(),
          (position, length) -> {
            byte[] bytes = new byte[length];
            file.read(position, bytes, 0, length);
            return bytes;
          });
    }

    static Part of(byte[] bytes) {
      return new Part(
          bytes.length,
          (position, length) -> Arrays.copyOfRange(bytes, (int) position, (int) position + length));
    }
  }

  /** The parts by start offset. Of parts with the same start, all but the last are empty. */
  private final NavigableMap<Long, Part> parts = new TreeMap<>();

  private final long sizeBytes;

  public JoinedContent(List<Part> inOrder) {
    long startOffset = 0;
    for (Part part : inOrder) {
      parts.put(startOffset, part);
      startOffset += part.sizeBytes();
    }
    this.sizeBytes = startOffset;
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  /** Reads the whole content and returns its CRC32C. */
  public int crc() throws IOException {
    CRC32C crc = new CRC32C();
    try (InputStream in = open(0, sizeBytes)) {
      in.transferTo(new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
    }
    return (int) crc.getValue();
  }

  @Override
  public InputStream open(long offset, long length) {
    return new Range(offset, offset + length);
  }

  private final class Range extends InputStream {

    private final long end;
    private long next;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    Range(long start, long end) {
      this.next = start;
      this.end = end;
    }

    @Override
    public int read() throws IOException {
      return fill() ? Byte.toUnsignedInt(chunk.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      if (length > 0 && !fill()) {
        return -1;
      }
      int count = Math.min(length, chunk.remaining());
      chunk.get(target, offset, count);
      return count;
    }

    private boolean fill() throws IOException {
      if (!chunk.hasRemaining() && next < end) {
        Map.Entry<Long, Part> found = requireNonNull(parts.floorEntry(next));
        long position = next - found.getKey();
        long remaining = Math.min(end - next, found.getValue().sizeBytes() - position);
        int length = (int) Math.min(remaining, CHUNK_BYTES);
        chunk = ByteBuffer.wrap(found.getValue().reader().read(position, length));
        next += length;
      }
      return chunk.hasRemaining();
    }
  }
}

package io.heliograph.documentstore;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/**
 * The layout of a document file. The catalogue determines whether later changes are accepted, so it
 * is stored twice: a single corruption cannot make this server diverge from the others.
 *
 * <pre>
 * header | catalogue | compressed JSON of each entry | catalogue | header
 *
 * header: magic u32 | version u32 | length of the catalogue u32 | its CRC32C u32 | CRC32C of this u32
 * </pre>
 */
final class FileLayout {

  static final int HEADER_BYTES = 20;

  private static final int MAGIC = 0x53444748;
  private static final int VERSION = 1;
  private static final int CHECKED_BYTES = HEADER_BYTES - 4;

  private FileLayout() {}

  /** Where the first entry's JSON begins. */
  static long contentStart(int catalogueBytes) {
    return (long) HEADER_BYTES + catalogueBytes;
  }

  /** Encodes a whole file. */
  static ByteBuffer encode(byte[] catalogue, List<StoredVersion> versions) {
    int contentBytes = versions.stream().mapToInt(version -> version.json().length()).sum();
    ByteOutput out = new ByteOutput(2 * (HEADER_BYTES + catalogue.length) + contentBytes);
    header(catalogue, out);
    out.bytes(catalogue);
    versions.forEach(version -> out.bytes(version.json().bytes()));
    out.bytes(catalogue);
    header(catalogue, out);
    return ByteBuffer.wrap(out.array(), 0, out.length());
  }

  private static void header(byte[] catalogue, ByteOutput out) {
    int start = out.length();
    out.u32(MAGIC);
    out.u32(VERSION);
    out.u32(catalogue.length);
    out.u32(Checksum.of(catalogue, 0, catalogue.length));
    out.u32(Checksum.of(out.array(), start, CHECKED_BYTES));
  }

  /**
   * Reads one of a file's two copies of its catalogue.
   *
   * @throws UnknownVersionException if another version of the program wrote the file
   * @throws CorruptFileException if the copy is corrupt
   */
  static byte[] catalogue(Path path, boolean isFirst) {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      long headerAt = isFirst ? 0 : Math.max(0, channel.size() - HEADER_BYTES);
      ByteInput header = new ByteInput(read(path, channel, headerAt, HEADER_BYTES));
      require(path, headerAt, "magic", header.u32(), MAGIC);
      int version = header.u32();
      int length = header.u32();
      int checksum = header.u32();
      int expected = Checksum.of(header.array(), 0, CHECKED_BYTES);
      require(path, headerAt, "header checksum", header.u32(), expected);
      UnknownVersionException.check(path, version, VERSION);
      long start = isFirst ? HEADER_BYTES : headerAt - length;
      byte[] catalogue = read(path, channel, start, length);
      int found = Checksum.of(catalogue, 0, length);
      require(path, start, "catalogue checksum", found, checksum);
      return catalogue;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read document store file: " + path, e);
    }
  }

  /** Reads a byte range of a file. */
  static byte[] read(Path path, FileChannel channel, long start, int length) throws IOException {
    if (start < 0 || length < 0 || start + length > channel.size()) {
      throw new CorruptFileException(
          path,
          channel.size(),
          "unexpected end of file (expected: " + length + " bytes from " + start + ")");
    }
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, start + bytes.position()) < 0) {
        throw new CorruptFileException(path, start + bytes.position(), "unexpected end of file");
      }
    }
    return bytes.array();
  }

  /** Whether the file ends with a copy of its header, as every whole one does. */
  static boolean hasEqualHeaders(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      byte[] first = read(path, channel, 0, HEADER_BYTES);
      return new ByteInput(first).u32() == MAGIC
          && Arrays.equals(first, read(path, channel, channel.size() - HEADER_BYTES, HEADER_BYTES));
    }
  }

  private static void require(Path path, long offset, String subject, int found, int expected) {
    if (found != expected) {
      throw new CorruptFileException(
          path, offset, subject + ": " + found + " (expected: " + expected + ")");
    }
  }
}

package io.heliograph.metricstore.block;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The local placeholder of a sealed block whose bytes are in an object store. Immutable.
 *
 * <pre>
 *   summary  header | footer | u64 size of the block | u32 crc32c of all before
 *   stub     u32 magic "HGMB" | u16 mark | u16 kind | header | footer | u64 size of the block |
 *            key | u32 crc32c of all before
 * </pre>
 */
public final class BlockStub {

  private static final int PREFIX_BYTES = 8;
  private static final int SUMMARY_BYTES = BlockEnds.ENCODED_BYTES + Integer.BYTES;
  private static final int KEY_BYTES_MAX = 1_024;
  private static final int BYTES_MAX = PREFIX_BYTES + SUMMARY_BYTES + KEY_BYTES_MAX;

  /** The mark and the kind, which follow the magic number. */
  private static final int MARK_AND_KIND =
      BlockLayout.STUB_MARK | BlockKind.SEALED.code() << Short.SIZE;

  private final RemoteObject object;
  private final BlockEnds ends;

  private BlockStub(RemoteObject object, BlockEnds ends) {
    this.object = object;
    this.ends = ends;
  }

  /** Encodes a block's summary, from which {@link #of} creates a stub. */
  public static byte[] summaryOf(BlockReader block) {
    ByteOutput out = new ByteOutput(SUMMARY_BYTES);
    block.ends().encode(out);
    return withChecksum(out);
  }

  /**
   * Creates the stub for an object.
   *
   * @param path used in error messages
   * @throws CorruptFileException if the summary is corrupt or does not match the object, or the key
   *     is invalid
   */
  public static BlockStub of(Path path, RemoteObject object, InputStream summary)
      throws IOException {
    byte[] bytes = summary.readNBytes(SUMMARY_BYTES + 1);
    if (bytes.length != SUMMARY_BYTES) {
      throw new CorruptFileException(
          path, 0, "wrong summary size (expected: " + SUMMARY_BYTES + ")");
    }
    return checked(path, object, BlockEnds.decode(path, content(path, bytes, "summary")));
  }

  /**
   * Reads a stub; empty if the file is not a stub.
   *
   * @throws CorruptFileException if the stub is corrupt
   */
  public static Optional<BlockStub> read(ReadableFile file) {
    long size = file.sizeBytes();
    if (size < PREFIX_BYTES || !isStub(new ByteInput(readPrefix(file, PREFIX_BYTES)))) {
      return Optional.empty();
    }
    if (size > BYTES_MAX) {
      throw new CorruptFileException(
          file.path(),
          0,
          "block stub is too large: "
              + HumanUnits.size(size)
              + " (expected: at most "
              + HumanUnits.size(BYTES_MAX)
              + ")");
    }
    byte[] bytes = readPrefix(file, (int) size);
    return Optional.of(Decoding.at(file.path(), 0, () -> decode(file.path(), bytes)));
  }

  private static boolean isStub(ByteInput prefix) {
    return prefix.u32() == BlockLayout.MAGIC && (short) prefix.u32() == BlockLayout.STUB_MARK;
  }

  private static byte[] readPrefix(ReadableFile file, int length) {
    byte[] bytes = new byte[length];
    file.read(0, bytes, 0, length);
    return bytes;
  }

  private static BlockStub decode(Path path, byte[] bytes) {
    ByteInput in = content(path, bytes, "stub");
    in.skip(PREFIX_BYTES);
    BlockEnds ends = BlockEnds.decode(path, in);
    String key = new String(in.bytes(in.remaining()), ISO_8859_1);
    return checked(path, new RemoteObject(key, ends.summary().sizeBytes()), ends);
  }

  /** The bytes before the checksum. */
  private static ByteInput content(Path path, byte[] bytes, String subject) {
    int length = bytes.length - Integer.BYTES;
    if (new ByteInput(bytes, length).u32() != Checksum.of(bytes, 0, length)) {
      throw new CorruptFileException(path, length, subject + " checksum mismatch");
    }
    return new ByteInput(bytes, 0, length);
  }

  private static BlockStub checked(Path path, RemoteObject object, BlockEnds ends) {
    String key = object.key();
    if (key.isEmpty()
        || key.length() > KEY_BYTES_MAX
        || key.chars().anyMatch(each -> each < ' ' || each > '~')) {
      throw new CorruptFileException(
          path, 0, "invalid key (expected: 1 to " + KEY_BYTES_MAX + " printable ASCII characters)");
    }
    if (ends.summary().kind() != BlockKind.SEALED) {
      throw new CorruptFileException(
          path, 0, "wrong block kind in stub: increment (expected: sealed)");
    }
    long size = ends.summary().sizeBytes();
    if (object.sizeBytes() != size) {
      throw new CorruptFileException(
          path, 0, "size of " + key + ": " + object.sizeBytes() + " (expected: " + size + ")");
    }
    return new BlockStub(object, ends);
  }

  public RemoteObject object() {
    return object;
  }

  /** The summary of the block in the object. Its sequence number may come from another server. */
  public BlockSummary summary() {
    return ends.summary();
  }

  BlockEnds ends() {
    return ends;
  }

  /** Atomically replaces a file with this stub. */
  public void write(Path path) throws IOException {
    ByteOutput out = new ByteOutput(BYTES_MAX);
    out.u32(BlockLayout.MAGIC);
    out.u32(MARK_AND_KIND);
    ends.encode(out);
    out.bytes(object.key().getBytes(ISO_8859_1));
    // Delete any leftover temporary file: after a failed fsync, it must not be fsynced again.
    Files.deleteIfExists(path.resolveSibling(path.getFileName() + DurableFiles.TEMPORARY_SUFFIX));
    DurableFiles.writeAtomically(path, ByteBuffer.wrap(withChecksum(out)));
  }

  private static byte[] withChecksum(ByteOutput out) {
    out.u32(Checksum.of(out.array(), 0, out.length()));
    return out.toByteArray();
  }
}

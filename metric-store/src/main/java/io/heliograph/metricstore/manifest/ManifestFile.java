package io.heliograph.metricstore.manifest;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.metricstore.deletion.RuleCompiler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file {@code manifest} in the store's directory. */
public final class ManifestFile {

  /*
   *   u32 magic "HGMM" | u32 version | u32 length of the payload | u32 crc32c of the payload | payload
   */

  public static final int VERSION = 14;
  public static final int MAGIC = 0x4D4D4748;

  private static final String NAME = "manifest";
  private static final int HEADER_BYTES = 16;

  private final Path path;

  public ManifestFile(Path directory) {
    path = directory.resolve(NAME);
  }

  /** The file's path, whether or not it exists. */
  public Path path() {
    return path;
  }

  /**
   * Reads the published manifest, or returns the empty one if none was ever published.
   *
   * @throws CorruptFileException if the file is corrupt
   * @throws UnknownVersionException if the format version is not supported
   */
  public Manifest read() {
    return read(RuleCompiler.NONE);
  }

  /** As {@link #read()}, for a caller that applies the manifest's deletions. */
  public Manifest read(RuleCompiler compiler) {
    try {
      if (Files.notExists(path)) {
        return Manifest.EMPTY;
      }
      byte[] bytes = Files.readAllBytes(path);
      return Decoding.at(path, 0, () -> decode(bytes, compiler));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read metric store manifest: " + path, e);
    }
  }

  /**
   * Publishes a manifest.
   *
   * @throws StorageUnavailableException if it may not be durable; the file then holds either the
   *     old or the new manifest
   */
  public void publish(Manifest manifest) {
    ByteOutput payload = new ByteOutput(1 << 12);
    ManifestCodec.encode(manifest, payload);
    try {
      // Delete any leftover temporary file: after a failed fsync, it must not be fsynced again.
      Files.deleteIfExists(path.resolveSibling(NAME + DurableFiles.TEMPORARY_SUFFIX));
      DurableFiles.writeAtomically(path, ByteBuffer.wrap(withHeader(payload)));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write metric store manifest: " + path, e);
    }
  }

  /** The file's bytes for an encoded manifest. */
  public static byte[] withHeader(ByteOutput payload) {
    ByteOutput out = new ByteOutput(HEADER_BYTES + payload.length());
    out.u32(MAGIC);
    out.u32(VERSION);
    out.u32(payload.length());
    out.u32(Checksum.of(payload.array(), 0, payload.length()));
    out.bytes(payload);
    return out.toByteArray();
  }

  private Manifest decode(byte[] bytes, RuleCompiler compiler) {
    ByteInput in = new ByteInput(bytes);
    require(0, "magic", in.u32(), MAGIC);
    UnknownVersionException.check(path, in.u32(), VERSION);
    require(8, "payload length", in.u32(), bytes.length - HEADER_BYTES);
    int checksum = Checksum.of(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES);
    require(12, "checksum", in.u32(), checksum);
    Manifest manifest = ManifestCodec.decode(in, compiler);
    require(4, "bytes after the payload", in.remaining(), 0);
    return manifest;
  }

  private void require(int offset, String subject, int found, int expected) {
    if (found != expected) {
      throw new CorruptFileException(
          path, offset, subject + ": " + found + " (expected: " + expected + ")");
    }
  }
}

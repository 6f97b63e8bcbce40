package io.heliograph.base.encoding;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The format of a small file that is replaced as a whole. Immutable.
 *
 * <pre>
 * │ magic, 4 bytes │ version u32 │ CRC32C of these u32 │ content │ CRC32C of the content u32 │
 * </pre>
 *
 * @param magic four ASCII letters
 */
public record CheckedFile(String magic, int version) {

  private static final int HEADER_BYTES = 3 * Integer.BYTES;

  /**
   * Replaces the file durably, creating its directory if necessary.
   *
   * @throws StorageUnavailableException if the write fails
   */
  public void write(Path file, ByteOutput content) {
    try {
      DurableFiles.createDirectories(requireNonNull(file.toAbsolutePath().getParent()));
      DurableFiles.writeAtomically(file, ByteBuffer.wrap(encode(content)));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write file: " + file, e);
    }
  }

  /** Returns the file's bytes for the given content. */
  public byte[] encode(ByteOutput content) {
    ByteOutput out = new ByteOutput(HEADER_BYTES + content.length() + Integer.BYTES);
    out.bytes(magic.getBytes(US_ASCII));
    out.u32(version);
    out.u32(Checksum.of(out.array(), 0, out.length()));
    out.bytes(content);
    out.u32(Checksum.of(content.array(), 0, content.length()));
    return out.toByteArray();
  }

  /**
   * The content, decoded by {@code decoder}; empty if there is no such file.
   *
   * @throws StorageException if the file is corrupt, has another version, or cannot be read
   */
  public <T> Optional<T> read(Path file, Function<ByteInput, T> decoder) {
    try {
      return Optional.of(decode(file, Files.readAllBytes(file), decoder));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read file: " + file, e);
    }
  }

  /**
   * Decodes file bytes that the caller has already read.
   *
   * @param file the path to use in error messages
   */
  public <T> T decode(Path file, byte[] bytes, Function<ByteInput, T> decoder) {
    try {
      return decoder.apply(content(file, bytes));
    } catch (CorruptBytesException e) {
      throw new CorruptFileException(file, 0, e);
    }
  }

  private ByteInput content(Path file, byte[] bytes) {
    ByteInput in = new ByteInput(bytes);
    String foundMagic = new String(in.bytes(Integer.BYTES), US_ASCII);
    int foundVersion = in.u32();
    if (!foundMagic.equals(magic) || in.u32() != Checksum.of(bytes, 0, 2 * Integer.BYTES)) {
      throw new CorruptFileException(file, 0, "invalid header (expected: " + magic + ")");
    }
    UnknownVersionException.check(file, foundVersion, version);
    int length = Math.max(0, in.remaining() - Integer.BYTES);
    var _ = in.skip(length);
    if (in.u32() != Checksum.of(bytes, HEADER_BYTES, length)) {
      throw new CorruptFileException(file, HEADER_BYTES, "content checksum mismatch");
    }
    return new ByteInput(bytes, HEADER_BYTES, length);
  }
}

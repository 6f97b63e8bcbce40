package io.heliograph.documentstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.Zstd;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.encoding.Decompression;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The location of a version's compressed JSON. Immutable. */
sealed interface StoredJson {

  /** For a version without JSON. */
  StoredJson NONE = new Held(new byte[0]);

  /** JSON held in memory until it is written to a file. The bytes are never modified. */
  // Bytes are passed through, never compared.
  @SuppressWarnings("ArrayRecordComponent")
  record Held(byte[] bytes) implements StoredJson {

    @Override
    public int length() {
      return bytes.length;
    }

    @Override
    public int checksum() {
      return Checksum.of(bytes, 0, bytes.length);
    }

    @Override
    public String read(int sizeBytes) {
      byte[] json = Decompression.decompress(new ByteInput(bytes), bytes.length, sizeBytes);
      return new String(json, UTF_8);
    }
  }

  /**
   * JSON stored in a file.
   *
   * @param checksum the checksum of the bytes when they were written
   */
  record InFile(Path file, long offset, int length, int checksum) implements StoredJson {

    @Override
    public byte[] bytes() {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        return FileLayout.read(file, channel, offset, length);
      } catch (IOException e) {
        throw new StorageUnavailableException("cannot read document from file: " + file, e);
      }
    }

    @Override
    public String read(int sizeBytes) {
      byte[] bytes = bytes();
      int found = Checksum.of(bytes, 0, bytes.length);
      if (found != checksum) {
        throw new CorruptFileException(
            file, offset, "document checksum mismatch: " + found + " (expected: " + checksum + ")");
      }
      return Decoding.at(file, offset, () -> new Held(bytes).read(sizeBytes));
    }
  }

  /** Compresses a document's JSON. */
  static Held of(byte[] json) {
    return new Held(Zstd.compress(json));
  }

  int length();

  int checksum();

  /** The compressed bytes, which must not be modified. Their checksum is not verified. */
  byte[] bytes();

  /**
   * Decompresses the JSON.
   *
   * @param sizeBytes its uncompressed size
   * @throws CorruptFileException if it is corrupt
   */
  String read(int sizeBytes);
}

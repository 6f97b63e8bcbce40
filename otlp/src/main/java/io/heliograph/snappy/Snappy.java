package io.heliograph.snappy;

import static org.xerial.snappy.Snappy.cleanUp;
import static org.xerial.snappy.Snappy.rawCompress;
import static org.xerial.snappy.Snappy.uncompress;
import static org.xerial.snappy.Snappy.uncompressedLength;

import io.heliograph.wire.Slice;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.xerial.snappy.SnappyLoader;

/**
 * Snappy's block format, which remote write, remote read and Loki's push API use. The framing
 * format is not supported. Stateless.
 */
public final class Snappy {

  static {
    // Loads the native library and deletes its temporary file. The library would do that in a
    // shutdown hook, which a server skips. It would also delete a file that the user provides.
    if (System.getProperty(SnappyLoader.KEY_SNAPPY_LIB_PATH) == null) {
      cleanUp();
    }
  }

  private Snappy() {}

  /**
   * The length that a block declares for its decoded bytes.
   *
   * @throws IOException if it declares none, or more than a block of its size can hold
   */
  public static int decodedLength(Slice block) throws IOException {
    try {
      return uncompressedLength(block.array(), block.offset(), block.length());
    } catch (IOException e) {
      throw invalid("missing or impossible length prefix", block, e);
    }
  }

  /**
   * Decodes a block into a new array.
   *
   * @throws IOException if it is corrupt, truncated or longer than {@code maxBytes} when decoded
   */
  public static byte[] decode(byte[] bytes, int maxBytes) throws IOException {
    Slice block = new Slice().wrap(bytes, 0, bytes.length);
    int length = decodedLength(block);
    if (length > maxBytes) {
      throw new IOException(length + " bytes declared (expected: at most " + maxBytes + ")");
    }
    byte[] decoded = new byte[length];
    decode(block, decoded);
    return decoded;
  }

  /**
   * Decodes a block into the first {@link #decodedLength} bytes of {@code out}.
   *
   * @throws IOException if it is corrupt or truncated
   */
  public static void decode(Slice block, byte[] out) throws IOException {
    try {
      uncompress(block.array(), block.offset(), block.length(), out, 0);
    } catch (IOException e) {
      throw invalid("corrupt or truncated data", block, e);
    }
  }

  /** Encodes the first {@code length} bytes of {@code plain} as one block. */
  public static byte[] encode(byte[] plain, int length) {
    try {
      return rawCompress(plain, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static IOException invalid(String problem, Slice block, IOException cause) {
    return new IOException(
        "%s in %d bytes (expected: Snappy block format, not the framed format)"
            .formatted(problem, block.length()),
        cause);
  }
}

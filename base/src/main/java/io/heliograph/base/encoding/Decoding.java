package io.heliograph.base.encoding;

import io.heliograph.base.file.CorruptFileException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Decodes bytes of files. */
public final class Decoding {

  private Decoding() {}

  /**
   * Runs a decoder over bytes of a file.
   *
   * @param offset the file offset of the bytes
   * @throws CorruptFileException if the bytes are not a valid encoding
   */
  public static <T> T at(Path file, long offset, Supplier<T> decoder) {
    try {
      return decoder.get();
    } catch (CorruptBytesException
        | IndexOutOfBoundsException
        | NegativeArraySizeException
        | ArithmeticException e) {
      // Decoders trust the numbers that they read, so corruption also causes JVM exceptions.
      throw new CorruptFileException(file, offset, e);
    }
  }
}

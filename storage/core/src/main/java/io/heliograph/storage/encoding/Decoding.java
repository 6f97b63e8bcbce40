package io.heliograph.storage.encoding;

import io.heliograph.storage.file.CorruptFileException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Decodes bytes of files. */
public final class Decoding {

  private Decoding() {}

  /**
   * Runs a decoder over bytes of a file.
   *
   * @param offset where they begin
   * @throws CorruptFileException if they are not what an encoder wrote
   */
  public static <T> T at(Path file, long offset, Supplier<T> decoder) {
    try {
      return decoder.get();
    } catch (DamagedBytesException
        | IndexOutOfBoundsException
        | NegativeArraySizeException
        | ArithmeticException e) {
      // Decoders follow the numbers that they read: the JVM notices damage as well.
      throw new CorruptFileException(file, offset, e);
    }
  }
}

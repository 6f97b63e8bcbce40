package io.heliograph.server.document;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileErrors;
import io.heliograph.syntax.file.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A file with a 256-bit key as 64 hexadecimal digits, readable only by the server's user. No part
 * of the key is ever logged. Thread-safe.
 */
public final class SecretKeyFile {

  private static final int KEY_BYTES = 32;

  private final String errorPrefix;
  private final Path path;

  /**
   * @param errorPrefix the prefix of error messages
   */
  public SecretKeyFile(String errorPrefix, Path path) {
    this.errorPrefix = errorPrefix;
    this.path = path;
  }

  /**
   * The key; empty if there is no file.
   *
   * @throws IllegalStateException if the file can't be read or holds something else
   */
  Optional<byte[]> read() {
    try {
      if (Files.notExists(path)) {
        return Optional.empty();
      }
      String text = TextFiles.strip(TextFiles.decodeOrLatin1(Files.readAllBytes(path)));
      if (!text.matches("[0-9a-fA-F]{64}")) {
        throw new IllegalStateException(
            errorPrefix
                + ": "
                + path
                + " does not contain a valid key (expected: 64 hexadecimal digits)");
      }
      return Optional.of(HexFormat.of().parseHex(text));
    } catch (IOException e) {
      throw new IllegalStateException(
          errorPrefix + ": can't read " + path + ": " + FileErrors.reason(e), e);
    }
  }

  /**
   * Returns the key, and creates the file with a new key if it is missing.
   *
   * @throws IllegalStateException if it can't be written
   */
  public synchronized byte[] make() {
    Optional<byte[]> existing = read();
    if (existing.isPresent()) {
      return existing.get();
    }
    byte[] bytes = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(bytes);
    try {
      Path directory = path.toAbsolutePath().getParent();
      if (directory != null) {
        DurableFiles.createDirectories(directory);
      }
      DurableFiles.createPrivate(path, US_ASCII.encode(HexFormat.of().formatHex(bytes) + "\n"));
      return bytes;
    } catch (IOException e) {
      throw new IllegalStateException(
          errorPrefix + ": can't write " + path + ": " + FileErrors.reason(e), e);
    }
  }

  /** The file's path. */
  @Override
  public String toString() {
    return path.toString();
  }
}

package io.heliograph.server.config;

import io.heliograph.base.file.FileErrors;
import io.heliograph.syntax.file.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Reads a file that a setting names and that contains one secret. */
public final class SecretFile {

  private static final int BYTES_MAX = 4_096;

  private SecretFile() {}

  /**
   * Returns the secret; empty if the setting is empty.
   *
   * @throws ConfigException without the file name, which may be the secret itself, set by mistake
   */
  public static String read(Settings settings, ConfigKey key) {
    if (settings.text(key).isEmpty()) {
      return "";
    }
    try (InputStream file = Files.newInputStream(Path.of(settings.text(key)))) {
      byte[] bytes = file.readNBytes(BYTES_MAX + 1);
      String secret = TextFiles.strip(TextFiles.decodeOrLatin1(bytes));
      if (bytes.length > BYTES_MAX || !secret.matches("[ -~]+")) {
        throw new ConfigException(
            key.key() + ": the file holds no secret (expected: one line of ASCII)");
      }
      return secret;
    } catch (IOException | InvalidPathException e) {
      String reason = e instanceof IOException ? ": " + FileErrors.reason(e) : "";
      throw new ConfigException(
          key.key()
              + ": cannot be read"
              + reason
              + " (expected: the path of a file with the secret)");
    }
  }
}

package io.heliograph.access.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.file.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file of certificates or a key.
 *
 * @param setting the setting that names the file, for error messages
 */
public record PemFile(String setting, Path path) {

  /** Ten times the size of a system's CA bundle. */
  private static final int BYTES_MAX = 4 << 20;

  /** Reads the current content, following symbolic links. */
  Pem read() {
    try (InputStream in = Files.newInputStream(path)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new TlsFileException(this, "is too large", "at most 4 MiB of PEM");
      }
      // PEM is ASCII, which UTF-16 of either byte order only pads with zeros.
      return new Pem(this, new String(bytes, ISO_8859_1).replace("\0", ""));
    } catch (NoSuchFileException e) {
      throw new TlsFileException(this, "does not exist", "a PEM file");
    } catch (AccessDeniedException e) {
      throw new TlsFileException(
          this,
          "is not readable: " + FileErrors.reason(e),
          "a file that the server's user can read");
    } catch (IOException e) {
      throw new TlsFileException(this, "cannot be read: " + FileErrors.reason(e), "a PEM file");
    }
  }
}

package io.heliograph.access.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.file.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/**
 * A file of certificates or a key.
 *
 * @param setting the setting that names the file, for error messages
 */
public record PemFile(String setting, Path path) {

  /** Ten times the size of a system's CA bundle. */
  private static final int BYTES_MAX = 4 << 20;

  /**
   * Reads the file's certificates.
   *
   * @throws TlsFileException if it has none, or is unusable
   */
  public List<X509Certificate> certificates() {
    return read().certificates();
  }

  /** Likewise, for a setting that has the content instead of a path. */
  public List<X509Certificate> certificatesIn(String text) {
    return new Pem(this, text).certificates();
  }

  /** Supplies the file's current certificates, or else the last usable ones. */
  public Supplier<List<X509Certificate>> latestCertificates() {
    return new Reloaded<>(List.of(this), pem -> pem.get(0).certificates()).onDemand(false);
  }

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

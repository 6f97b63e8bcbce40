package io.heliograph.access.tls;

/** Thrown when a TLS file is unusable. The message is one line and contains no key material. */
public final class TlsFileException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  TlsFileException(PemFile file, String problem, String expected) {
    super(file.setting() + ": " + file.path() + " " + problem + " (expected: " + expected + ")");
  }
}

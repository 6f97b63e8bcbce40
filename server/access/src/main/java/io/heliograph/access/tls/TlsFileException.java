package io.heliograph.access.tls;

/** A file that TLS cannot be made of. The message is one line, and has nothing of a key. */
public final class TlsFileException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  TlsFileException(PemFile file, String problem, String expected) {
    super(file.setting() + ": " + file.path() + " " + problem + " (expected: " + expected + ")");
  }
}

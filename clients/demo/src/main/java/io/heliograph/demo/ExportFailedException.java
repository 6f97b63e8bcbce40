package io.heliograph.demo;

import java.io.IOException;

/** Thrown when exports have failed for so long that the demo gives up. */
final class ExportFailedException extends Exception {
  private static final long serialVersionUID = 1;

  ExportFailedException(String message) {
    super(message);
  }

  ExportFailedException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}

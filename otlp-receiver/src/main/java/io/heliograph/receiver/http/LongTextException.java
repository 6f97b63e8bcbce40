package io.heliograph.receiver.http;

import java.io.IOException;

/**
 * A JSON string is longer than the largest item. It has not been decoded, so the caller can drop
 * its item and read the others.
 */
public final class LongTextException extends IOException {

  private static final long serialVersionUID = 1L;

  LongTextException(String location, int bytesMax) {
    super(
        "the string%s is too large for the server's heap (expected: at most %d bytes)"
            .formatted(location, bytesMax));
  }
}

package io.heliograph.objectstore;

import java.io.IOException;

/**
 * Thrown when the store does not implement a feature that the request needs. Retrying is useless.
 */
public final class NotImplementedException extends IOException {

  private static final long serialVersionUID = 1L;

  public NotImplementedException(String message) {
    super(message);
  }
}

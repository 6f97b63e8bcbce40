package io.heliograph.objectstore;

import java.io.IOException;

/** The store has answered that it lacks what a request needs. To ask again is of no use. */
public final class NotImplementedException extends IOException {

  private static final long serialVersionUID = 1L;

  public NotImplementedException(String message) {
    super(message);
  }
}

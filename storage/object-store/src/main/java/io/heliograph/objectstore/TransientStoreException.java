package io.heliograph.objectstore;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The store was unreachable, overloaded or failing. The same request may succeed later. */
public final class TransientStoreException extends IOException {

  private static final long serialVersionUID = 1L;

  public TransientStoreException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

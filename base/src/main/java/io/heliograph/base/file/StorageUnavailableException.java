package io.heliograph.base.file;

import com.google.common.base.Throwables;
import java.io.IOException;

/**
 * Thrown when a disk operation fails, as for lack of space or permission. The file may be intact.
 */
public final class StorageUnavailableException extends StorageException {

  private static final long serialVersionUID = 1L;

  /** If an {@link IOException} is the root cause, its reason is appended to the message. */
  public StorageUnavailableException(String message, Throwable cause) {
    super(
        Throwables.getRootCause(cause) instanceof IOException root && root.getMessage() != null
            ? FileErrors.describe(message, cause)
            : message,
        cause);
  }
}

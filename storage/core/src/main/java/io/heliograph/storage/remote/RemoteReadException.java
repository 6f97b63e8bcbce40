package io.heliograph.storage.remote;

import io.heliograph.base.file.CorruptFileException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown when the data of an evicted unit cannot be fetched. A retry may succeed. */
public final class RemoteReadException extends IOException {

  private static final long serialVersionUID = 1L;

  public RemoteReadException(RemoteObject object, String reason, @Nullable Throwable cause) {
    super("object " + object.key() + " can't be read: " + reason, cause);
  }

  /** Wraps this exception in the type that file readers throw. */
  public CorruptFileException at(Path stub) {
    return CorruptFileException.unread(stub, this);
  }

  /** Whether a failure was caused by a remote read error rather than by corruption. */
  public static boolean isCauseOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof RemoteReadException) {
        return true;
      }
    }
    return false;
  }
}

package io.heliograph.storage.remote;

import io.heliograph.storage.file.CorruptFileException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The data of an evicted unit could not be had. It may be there the next time. */
public final class RemoteReadException extends IOException {

  private static final long serialVersionUID = 1L;

  public RemoteReadException(RemoteObject object, String why, @Nullable Throwable cause) {
    super("object " + object.key() + " can't be read: " + why, cause);
  }

  /** As the readers of a file throw it. */
  public CorruptFileException at(Path stub, long position) {
    return CorruptFileException.unread(stub, position, this);
  }

  /** Whether something failed for this reason, and not for damage. */
  public static boolean isCauseOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof RemoteReadException) {
        return true;
      }
    }
    return false;
  }
}

package io.heliograph.base.file;

/**
 * A storage failure caused by the environment or by the data on disk, not by a bug.
 *
 * <p>A bug is an {@link AssertionError} or {@link IllegalStateException}; a full queue or a full
 * disk budget is a return value. Messages have the form {@code what: value (expected: ...)}.
 */
public abstract sealed class StorageException extends RuntimeException
    permits CorruptFileException,
        UnknownVersionException,
        StorageUnavailableException,
        CapacityExceededException {

  private static final long serialVersionUID = 1L;

  StorageException(String message, Throwable cause) {
    super(message, cause);
  }

  StorageException(String message) {
    super(message);
  }
}

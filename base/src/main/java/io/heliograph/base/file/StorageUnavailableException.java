package io.heliograph.base.file;

/** Thrown when a disk operation fails: an I/O error, no space, or a failed fsync. */
public final class StorageUnavailableException extends StorageException {

  private static final long serialVersionUID = 1L;

  public StorageUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}

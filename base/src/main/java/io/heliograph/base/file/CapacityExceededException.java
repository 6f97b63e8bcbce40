package io.heliograph.base.file;

/** Thrown when a configured limit would be exceeded: tenants, query memory or file size. */
public final class CapacityExceededException extends StorageException {

  private static final long serialVersionUID = 1L;

  public CapacityExceededException(String message) {
    super(message);
  }
}

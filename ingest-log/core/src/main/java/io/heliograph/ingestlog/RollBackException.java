package io.heliograph.ingestlog;

/**
 * Thrown by a consumer that must roll back to its last checkpoint before it can continue, for
 * example after a partial write. The agent calls {@link LogConsumer#rollBack} and replays all
 * frames from the checkpoint, skipping none.
 */
public final class RollBackException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param cause the failure that left the consumer unable to continue
   */
  public RollBackException(String message, Throwable cause) {
    super(message, cause);
  }
}

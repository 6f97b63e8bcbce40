package io.heliograph.ingestlog;

/**
 * Thrown by a consumer that has to return to its last checkpoint before it can go on, such as after
 * a write that failed half-way. It is told to {@link LogConsumer#rollBack}, and is given the frames
 * from there on again, without exception.
 */
public final class RollBackException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param cause what left the consumer in a state that it can't go on from
   */
  public RollBackException(String message, Throwable cause) {
    super(message, cause);
  }
}

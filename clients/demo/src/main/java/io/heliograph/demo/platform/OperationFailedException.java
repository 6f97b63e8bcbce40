package io.heliograph.demo.platform;

import org.jspecify.annotations.Nullable;

/** A simulated failure of a kind that occurs in production. */
public abstract sealed class OperationFailedException extends RuntimeException
    permits DatabaseException, DeadlineException, RemoteCallException {
  private static final long serialVersionUID = 1;

  private final String errorType;
  private boolean isRecorded;

  OperationFailedException(String errorType, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.errorType = errorType;
  }

  /** Returns the low-cardinality value for {@code error.type}. */
  public final String errorType() {
    return errorType;
  }

  /** Returns the message for the span status. */
  final String summary() {
    return String.valueOf(getMessage());
  }

  /** Returns the gRPC status that a remote caller receives. */
  abstract String rpcStatus();

  /** Returns true on the first call only, so that only the innermost span records the exception. */
  final boolean markRecorded() {
    boolean isFirst = !isRecorded;
    isRecorded = true;
    return isFirst;
  }
}

package io.heliograph.demo.platform;

import java.util.concurrent.TimeoutException;

/** Thrown when a remote call times out. */
public final class DeadlineException extends OperationFailedException {
  private static final long serialVersionUID = 1;

  public DeadlineException(String message) {
    super("timeout", message, new TimeoutException(message));
  }

  @Override
  String rpcStatus() {
    return "DEADLINE_EXCEEDED";
  }
}

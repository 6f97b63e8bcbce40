package io.heliograph.receiver.ingest;

import java.io.IOException;

/** A valid request cannot be translated now. The client gets the message in a retryable error. */
public final class RetryLaterException extends IOException {

  private static final long serialVersionUID = 1L;

  public RetryLaterException(String reason) {
    super(reason);
  }

  public RetryLaterException(String reason, Exception cause) {
    super(reason, cause);
  }
}

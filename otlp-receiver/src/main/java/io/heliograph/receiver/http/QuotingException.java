package io.heliograph.receiver.http;

import java.io.IOException;

/**
 * An error whose message quotes the request body. The quotes must be omitted if redaction applies.
 */
final class QuotingException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String withoutQuotes;

  QuotingException(String message, String withoutQuotes) {
    super(message);
    this.withoutQuotes = withoutQuotes;
  }

  /** The message without any content from the body. */
  String withoutQuotes() {
    return withoutQuotes;
  }
}

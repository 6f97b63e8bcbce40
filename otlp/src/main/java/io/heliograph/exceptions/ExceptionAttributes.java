package io.heliograph.exceptions;

import java.util.List;

/** The attribute keys for exceptions in OpenTelemetry's semantic conventions. */
public final class ExceptionAttributes {

  /** The exception's class, usually qualified. */
  public static final String TYPE = "exception.type";

  public static final String MESSAGE = "exception.message";

  /** The stack trace in the format of the application's language. */
  public static final String STACK_TRACE = "exception.stacktrace";

  /** An item that has any of these describes an exception. */
  public static final List<String> KEYS = List.of(TYPE, MESSAGE, STACK_TRACE);

  /** The exception's class or an error code, on a failed span. */
  public static final String ERROR_TYPE = "error.type";

  private ExceptionAttributes() {}
}

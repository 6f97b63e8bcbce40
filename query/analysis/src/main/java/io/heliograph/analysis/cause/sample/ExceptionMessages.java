package io.heliograph.analysis.cause.sample;

import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.storage.attribute.AttributeColumns;

/** Reads the messages of the exceptions that span events or log records describe. */
final class ExceptionMessages {

  /** Starts a cause in the stack traces of the JVM. The innermost one is last. */
  private static final String CAUSED_BY = "\nCaused by: ";

  private final AttributeStrings.Column messages;
  private final AttributeStrings.Column stackTraces;

  ExceptionMessages(AttributeColumns table) {
    this.messages = AttributeStrings.column(table, ExceptionAttributes.MESSAGE);
    this.stackTraces = AttributeStrings.column(table, ExceptionAttributes.STACK_TRACE);
  }

  /** The first line of a row's message; empty if it has none. */
  String message(int row) {
    return AttributeStrings.firstLine(messages.at(row));
  }

  /** Joins a span's status message, which may name only a class, and its exception's message. */
  static String joined(String status, String message) {
    return status.contains(message)
        ? status
        : message.contains(status) ? message : status + ": " + message;
  }

  /** Adds the innermost cause of a row's exception to a message, since wrappers often hide it. */
  String withCause(String message, int row) {
    String stackTrace = stackTraces.at(row);
    int start = stackTrace.lastIndexOf(CAUSED_BY);
    String line =
        start < 0
            ? ""
            : AttributeStrings.firstLine(stackTrace.substring(start + CAUSED_BY.length()));
    int colon = line.indexOf(": ");
    String cause = colon < 0 ? "" : line.substring(colon + 2);
    return message.contains(cause) ? message : message.isEmpty() ? cause : message + ": " + cause;
  }
}

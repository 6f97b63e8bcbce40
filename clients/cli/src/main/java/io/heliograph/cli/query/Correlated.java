package io.heliograph.cli.query;

import java.util.regex.Pattern;

/** The kind of item that a correlation starts from, recognized by the argument's syntax. */
public enum Correlated {
  /** A trace ID: 32 hexadecimal digits, or the last 16. */
  TRACE,
  /** A log record ID assigned by the server. */
  LOG_RECORD,
  /** A PromQL selector. */
  SERIES;

  private static final Pattern TRACE_ID = Pattern.compile("([0-9A-Fa-f]{16}){1,2}");
  private static final Pattern LOG_RECORD_ID = Pattern.compile("\\d+-\\d+-\\d+");

  public static Correlated of(String text) {
    if (TRACE_ID.matcher(text).matches()) {
      return TRACE;
    }
    return LOG_RECORD_ID.matcher(text).matches() ? LOG_RECORD : SERIES;
  }
}

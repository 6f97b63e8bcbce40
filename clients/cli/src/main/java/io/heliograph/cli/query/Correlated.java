package io.heliograph.cli.query;

import java.util.regex.Pattern;

/** The starting points of a correlation, told apart by their form. */
public enum Correlated {
  /** Named by 32 hexadecimal digits, or the last 16. */
  TRACE,
  /** Named by the ID that the server gave it. */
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

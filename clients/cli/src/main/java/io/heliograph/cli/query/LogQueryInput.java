package io.heliograph.cli.query;

import java.util.regex.Pattern;

/** Distinguishes LogQL from the log search syntax. */
public final class LogQueryInput {

  /** Matches a stream selector such as {@code {name="value"}}, which only LogQL has. */
  private static final Pattern SELECTOR =
      Pattern.compile("\\{\\s*(?:}|[A-Za-z_]\\w*\\s*(?:=~|!~|!=|=))");

  /** Matches a metric query, in which a function or aggregation precedes the selector. */
  private static final Pattern SERIES =
      Pattern.compile("\\s*[a-z_0-9]+\\b[^{]*\\(.*", Pattern.DOTALL);

  private LogQueryInput() {}

  public static boolean isLogql(String text) {
    return SELECTOR.matcher(text).find();
  }

  /** Returns whether a LogQL query is a metric query rather than a log query. */
  public static boolean isMetricQuery(String logql) {
    return SERIES.matcher(logql).matches();
  }
}

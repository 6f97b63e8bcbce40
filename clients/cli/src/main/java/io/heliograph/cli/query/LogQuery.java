package io.heliograph.cli.query;

import java.util.regex.Pattern;

/** Tells LogQL from the language of the search box. */
public final class LogQuery {

  /** A selector, which LogQL needs and the search box has no use for: {@code {name="value"}}. */
  private static final Pattern SELECTOR =
      Pattern.compile("\\{\\s*(?:}|[A-Za-z_]\\w*\\s*(?:=~|!~|!=|=))");

  /** A query that makes series of lines: a function or an aggregation comes before the selector. */
  private static final Pattern SERIES =
      Pattern.compile("\\s*[a-z_0-9]+\\b[^{]*\\(.*", Pattern.DOTALL);

  private LogQuery() {}

  public static boolean isLogql(String text) {
    return SELECTOR.matcher(text).find();
  }

  /** Whether a LogQL query gives series and not lines. */
  public static boolean givesSeries(String logql) {
    return SERIES.matcher(logql).matches();
  }
}

package io.heliograph.cli.text;

import java.util.Map;

/**
 * The properties of standard output. Immutable.
 *
 * @param columns the terminal width; 0 if the output is not a terminal, which disables truncation
 * @param hasColours whether severities and errors are coloured
 */
public record Terminal(int columns, boolean hasColours) {

  /** The terminal width, which the launcher sets if standard output is a terminal. */
  private static final String COLUMNS_PROPERTY = "heliograph.columns";

  private static final int MIN_COLUMNS = 40;

  /** The minimum width at which tables show all their columns. */
  private static final int WIDE_COLUMNS = 110;

  /** A file or a pipe. */
  public static final Terminal NONE = new Terminal(0, false);

  /** Returns the terminal of the current process. */
  public static Terminal ofProcess() {
    return of(System.getProperty(COLUMNS_PROPERTY, ""), System.getenv());
  }

  /**
   * @param columns the terminal width in decimal; any other string means that there is no terminal
   * @param environment the environment variables, of which {@code NO_COLOR} and {@code TERM} are
   *     used
   */
  public static Terminal of(String columns, Map<String, String> environment) {
    if (!columns.matches("\\d{1,5}")) {
      return NONE;
    }
    int width = Integer.parseInt(columns);
    boolean hasColours =
        environment.getOrDefault("NO_COLOR", "").isEmpty()
            && !environment.getOrDefault("TERM", "dumb").equals("dumb");
    return new Terminal(width == 0 ? 0 : Math.max(MIN_COLUMNS, width), hasColours);
  }

  /** Returns whether tables should omit or shorten columns. */
  public boolean isNarrow() {
    return columns > 0 && columns < WIDE_COLUMNS;
  }

  public String red(String text) {
    return coloured(text, 31);
  }

  public String yellow(String text) {
    return coloured(text, 33);
  }

  public String faint(String text) {
    return coloured(text, 2);
  }

  public String bold(String text) {
    return coloured(text, 1);
  }

  private String coloured(String text, int rendition) {
    return hasColours && !text.isBlank() ? "\u001b[" + rendition + "m" + text + "\u001b[0m" : text;
  }
}

package io.heliograph.cli.text;

/** The destination of human-readable output, divided into titled sections. */
public interface Page {

  /** Returns the terminal whose width and colour support apply to the output. */
  Terminal terminal();

  /**
   * Returns the maximum width of a value that shares a line with others, such as a stack trace
   * among attributes, or 0 if unlimited.
   */
  int valueColumns();

  /** Starts a section. */
  void title(String text);

  /**
   * Prints a line, which must not contain line breaks. The caller must make any telemetry in it
   * {@linkplain Formats#printable printable}.
   */
  void line(String text);

  void table(Table table);

  /** Prints the rows that fit, and says how many were omitted and how to get them. */
  void list(Listing listing);
}

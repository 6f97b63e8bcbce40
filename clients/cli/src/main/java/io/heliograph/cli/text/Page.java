package io.heliograph.cli.text;

/** Takes what is shown of an answer, part by part. */
public interface Page {

  /** The terminal that lines are fitted to and coloured for. */
  Terminal terminal();

  /**
   * How many columns a long value may take beside others, such as a stack trace among attributes; 0
   * where nothing bounds it.
   */
  int valueColumns();

  /** Begins a part. */
  void title(String text);

  /** A line without a line break. Telemetry in it is {@linkplain Texts#printable printable}. */
  void line(String text);

  void table(Table table);
}

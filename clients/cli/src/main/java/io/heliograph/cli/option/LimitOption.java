package io.heliograph.cli.option;

import picocli.CommandLine.Option;

/** The option {@code --limit} of a command that prints a {@link io.heliograph.cli.text.Listing}. */
public final class LimitOption {
  private final OutputOptions output;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of rows (default on a terminal: 50)")
  private int limit;

  public LimitOption(OutputOptions output) {
    this.output = output;
    output.limitRows(() -> limit);
  }

  /** The limit for a request whose order is final; 0 for the server's default. */
  public int given() {
    return limit;
  }

  /**
   * The limit for a request whose rows the table reorders. The only failing database may be the
   * server's 200th, so even a table of 10 rows needs them all. JSON keeps the server's order.
   *
   * @param max the largest limit that the RPC accepts
   */
  public int forRanking(int max) {
    return output.isJson() ? limit : max;
  }
}

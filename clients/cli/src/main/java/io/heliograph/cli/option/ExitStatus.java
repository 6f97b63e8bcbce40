package io.heliograph.cli.option;

/** The exit statuses of commands. */
public final class ExitStatus {

  public static final int FOUND = 0;
  public static final int FAILED = 1;
  public static final int WRONG_USAGE = 2;

  /** The requested item does not exist, or the query has no results. */
  public static final int NOT_FOUND = 3;

  /** The command succeeded, but the server's result lacks data. */
  public static final int PARTIAL = 5;

  /** A value is beyond the threshold of a {@linkplain GateOptions gate}. */
  public static final int REGRESSION = 6;

  /** Standard output was closed by its reader. Shells use this status for SIGPIPE. */
  public static final int OUTPUT_CLOSED = 141;

  private ExitStatus() {}

  public static int found(boolean isFound) {
    return isFound ? FOUND : NOT_FOUND;
  }
}

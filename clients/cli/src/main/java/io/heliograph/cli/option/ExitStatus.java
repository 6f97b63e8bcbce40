package io.heliograph.cli.option;

/** The exit statuses of commands. */
public final class ExitStatus {

  public static final int FOUND = 0;
  public static final int FAILED = 1;
  public static final int WRONG_USAGE = 2;

  /** The requested thing does not exist. */
  public static final int NOT_FOUND = 3;

  /** Nobody reads standard output any more; a shell's status for SIGPIPE. */
  public static final int OUTPUT_CLOSED = 141;

  private ExitStatus() {}

  public static int found(boolean isFound) {
    return isFound ? FOUND : NOT_FOUND;
  }
}

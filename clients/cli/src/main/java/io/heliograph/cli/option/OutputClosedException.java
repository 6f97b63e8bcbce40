package io.heliograph.cli.option;

/** Thrown when the process that reads standard output, such as {@code head}, has exited. */
public final class OutputClosedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  OutputClosedException() {
    super("standard output is closed");
  }
}

package io.heliograph.cli.option;

/** Thrown when what reads standard output has ended, such as {@code head}. */
public final class OutputClosedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  OutputClosedException() {
    super("standard output is closed");
  }
}

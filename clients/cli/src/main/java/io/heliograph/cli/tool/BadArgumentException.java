package io.heliograph.cli.tool;

/**
 * Thrown for an invalid tool argument. The message states the expected value, so the model can
 * retry.
 */
final class BadArgumentException extends RuntimeException {

  private static final long serialVersionUID = 1;

  BadArgumentException(String name, String problem) {
    super(name + ": " + problem);
  }
}

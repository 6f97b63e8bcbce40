package io.heliograph.cli.tool;

/** An argument that makes no sense, with what was expected; the model reads it and tries again. */
final class BadArgumentException extends RuntimeException {

  private static final long serialVersionUID = 1;

  BadArgumentException(String name, String problem) {
    super(name + ": " + problem);
  }
}

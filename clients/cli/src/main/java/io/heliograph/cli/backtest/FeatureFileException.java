package io.heliograph.cli.backtest;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A file that isn't as it should be. The message names the file, the line and what was expected.
 */
final class FeatureFileException extends IOException {

  private static final long serialVersionUID = 1;

  FeatureFileException(Path file, long line, String found, String expected) {
    super(file + ", line " + line + ": " + found + " (expected: " + expected + ")");
  }
}

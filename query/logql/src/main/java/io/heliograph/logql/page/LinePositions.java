package io.heliograph.logql.page;

/** Orders rows across pages, and has their weights. */
@FunctionalInterface
public interface LinePositions {

  LinePosition position(int row);

  /** The number of lines that a row stands for; above 1 only in a sample. */
  default long weight(int row) {
    return 1;
  }
}

package io.heliograph.logql.page;

/** Orders rows across pages. */
@FunctionalInterface
public interface LinePositions {

  LinePosition position(int row);
}

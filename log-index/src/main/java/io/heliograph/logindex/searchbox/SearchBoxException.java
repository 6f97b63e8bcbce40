package io.heliograph.logindex.searchbox;

/** Thrown for an invalid search box query. */
public final class SearchBoxException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int start;
  private final int end;

  SearchBoxException(TextRange where, String found, String expected) {
    super("position " + where.start() + ": " + found + " (expected: " + expected + ")");
    this.start = where.start();
    this.end = where.end();
  }

  /** The invalid part of the query; an empty span at the end if input is missing. */
  public TextRange where() {
    return new TextRange(start, end);
  }
}

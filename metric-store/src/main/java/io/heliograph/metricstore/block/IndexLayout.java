package io.heliograph.metricstore.block;

import io.heliograph.metricstore.index.PartKind;

/**
 * The tables of a block's index. The root frame has the number of parts of each kind, and then the
 * location of each table, in the order of the constants below. A table that a kind of block does
 * not use is empty.
 */
public final class IndexLayout {

  // The int columns of CHUNKS and TIME_COLUMNS.
  static final int PAGE = 0;
  static final int POSITION = 1;
  static final int COUNT = 2;

  // The long columns of CHUNKS.
  static final int FIRST_TIME = 0;
  static final int TIME_SPAN = 1;

  // The long columns of PAGES.
  static final int PAGE_OFFSET = 0;
  static final int SUMMARY_OFFSET = 1;

  private IndexLayout() {}

  /** The tables of numbers. */
  public enum Numbers {
    /** By page of chunks or time columns: its offset, and that of its summaries or 0. */
    PAGES(0, 2),
    /** By time column: its page, position in the page, and number of timestamps. */
    TIME_COLUMNS(3, 0),
    /** By row: the same for its chunk, then its first timestamp and the distance to its last. */
    CHUNKS(3, 2),
    /** Increment, by row: the series number. */
    NUMBERS(1, 0),
    /** Increment, by series number: the row plus 1, or 0 if there is none. */
    ROWS(1, 0),
    /** Sealed, by row: the ordinals of its parts. */
    SERIES(PartKind.COUNT, 0),
    /** Sealed, by entry of PARTS: the end of its rows in PART_ROWS. */
    PART_ENDS(1, 0),
    /** Sealed: the ascending rows of each entry of PARTS, concatenated. */
    PART_ROWS(1, 0);

    final int intColumns;
    final int longColumns;

    Numbers(int intColumns, int longColumns) {
      this.intColumns = intColumns;
      this.longColumns = longColumns;
    }
  }

  /** The tables of keys and values. */
  public enum Bytes {
    /** Increment: the values are consecutive {@link Definitions}. */
    DEFINITIONS(false),
    /** Sealed: the keys are the parts, sorted by kind and then by their bytes. */
    PARTS(false),
    /** Sealed: the values are the long {@link Postings}. */
    POSTINGS(false),
    /**
     * Sealed, by kind and term: a varint of twice the number of its parts, and their postings. If
     * the varint is odd, the number of their entry in POSTINGS follows instead.
     */
    TERMS(true),
    /** Sealed, by kind and the start of a term up to its key: the varint number of such terms. */
    KEYS(true);

    final boolean isSearchable;

    Bytes(boolean isSearchable) {
      this.isSearchable = isSearchable;
    }
  }
}

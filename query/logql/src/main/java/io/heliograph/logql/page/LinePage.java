package io.heliograph.logql.page;

import io.heliograph.regex.Requirement;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;

/** A page of stored lines. Columns are decoded on first use. Confined to one thread at a time. */
public interface LinePage extends LinePositions {

  /** Receives the text of a line. */
  @FunctionalInterface
  interface LineSink {

    /** The line is {@code utf8[from, to)}: read-only, and valid until the next line is read. */
    void line(byte[] utf8, int from, int to);
  }

  /**
   * The times of some rows in Unix nanoseconds, in order and at the start of an array that is
   * read-only and valid until the next call.
   */
  long[] times(RowSet rows);

  /** A range that contains the times of all rows. Decodes nothing. */
  TimeRange timeBounds();

  /** A label of the rows' streams. */
  LabelColumn streamLabel(String name);

  /** Whether every stream has the label; false if in doubt. Decodes nothing. */
  default boolean isInEveryStream(String name) {
    return false;
  }

  /** A label of the rows' structured metadata. */
  LabelColumn metadataLabel(String name);

  /** Splits groups of rows until the rows of each group have the same stored labels. */
  void splitByAllLabels(GroupNumbers groups);

  /** All stored labels of a row. */
  StoredLabels labels(int row);

  void readLine(int row, LineSink sink);

  int lineSizeBytes(int row);

  /** Whether the index allows a line to contain a string; true if in doubt. Decodes nothing. */
  default boolean mayContain(Requirement.Text text) {
    return true;
  }

  /** The rows of {@code among} whose lines pass a test, in a new set. */
  RowSet matchingLines(RowSet among, LineTest test);

  /** Like {@link #matchingLines}, but may include the rows whose lines are costly to test. */
  default RowSet candidateLines(RowSet among, LineTest test) {
    return matchingLines(among, test);
  }
}

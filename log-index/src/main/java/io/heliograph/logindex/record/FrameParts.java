package io.heliograph.logindex.record;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import java.util.Arrays;

/** Maps the records of a page to the ingest log frames that contained them. Immutable. */
final class FrameParts {

  private final LongColumn offsets;
  private final LongColumn received;
  private final LongColumn firsts;
  private final int[] startRows;
  private final int rowCount;

  FrameParts(PageReader page) {
    this.offsets = page.longs(RecordColumns.PART_OFFSET);
    this.received = page.longs(RecordColumns.PART_RECEIVED);
    this.firsts = page.longs(RecordColumns.PART_FIRST);
    LongColumn rows = page.longs(RecordColumns.PART_ROWS);
    this.startRows = new int[rows.count()];
    int row = 0;
    for (int part = 0; part < startRows.length; part++) {
      startRows[part] = row;
      row += (int) rows.at(part);
    }
    this.rowCount = row;
  }

  long offset(int row) {
    return offsets.at(part(row));
  }

  long receivedUnixNanos(int row) {
    return received.at(part(row));
  }

  /** Index of the record in its frame. */
  int index(int row) {
    int part = part(row);
    return (int) firsts.at(part) + row - startRows[part];
  }

  /** Stores the {@link #offset} and the {@link #index} of every row. */
  void positions(long[] offsetOfRow, int[] indexOfRow) {
    for (int part = 0; part < startRows.length; part++) {
      Arrays.fill(offsetOfRow, startRows[part], endRow(part), offsets.at(part));
      for (int row = startRows[part], index = (int) firsts.at(part); row < endRow(part); row++) {
        indexOfRow[row] = index++;
      }
    }
  }

  /** The row of a record, or -1 if it is not in this page. */
  int row(long offset, int index) {
    for (int part = firstPart(offset);
        part < startRows.length && offsets.at(part) == offset;
        part++) {
      int row = index - (int) firsts.at(part) + startRows[part];
      if (row >= startRows[part] && row < endRow(part)) {
        return row;
      }
    }
    return -1;
  }

  /** The first row whose frame is at or above {@code offset}; the number of rows if none is. */
  int firstRow(long offset) {
    int part = firstPart(offset);
    return part < startRows.length ? startRows[part] : rowCount;
  }

  /* Binary search: parts are sorted by offset. */
  private int firstPart(long offset) {
    int low = 0;
    int high = startRows.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (offsets.at(middle) < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private int endRow(int part) {
    return part + 1 < startRows.length ? startRows[part + 1] : rowCount;
  }

  private int part(int row) {
    int found = Arrays.binarySearch(startRows, row);
    return found >= 0 ? found : -found - 2;
  }
}

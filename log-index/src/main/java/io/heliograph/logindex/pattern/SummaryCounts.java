package io.heliograph.logindex.pattern;

import io.heliograph.logindex.search.RecordKey;
import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of one group of a {@link PatternSummary}, by template. A cell has the count, the
 * first time and the latest record of a template. Cells are numbered from 0, and are kept in one
 * array because summaries are rebuilt often. Confined to one thread at a time.
 */
final class SummaryCounts {

  private static final int COUNT = 0;
  private static final int FIRST_TIME = 1;
  private static final int LAST_TIME = 2;
  private static final int LAST_OFFSET = 3;
  private static final int LAST_INDEX = 4;
  private static final int TEMPLATE = 5;
  private static final int FIELDS = 6;

  /** Generated service names give many groups of one cell, and a hash table would triple each. */
  private static final int SCANNED_CELLS_MAX = 4;

  private long[] cells = new long[FIELDS];
  private int size;

  /** The cell of each template; null while there are few. */
  private @Nullable LongNumbers numbers;

  /** Number of records whose templates were dropped because there were too many. */
  long omitted;

  /** The number of cells when they were last generalized. */
  int generalizedSize;

  int size() {
    return size;
  }

  int template(int cell) {
    return (int) cells[cell * FIELDS + TEMPLATE];
  }

  int[] templates() {
    int[] all = new int[size()];
    Arrays.setAll(all, this::template);
    return all;
  }

  /** The number of all records, including omitted ones. */
  long records() {
    return omitted + IntStream.range(0, size()).mapToLong(this::count).sum();
  }

  long count(int cell) {
    return cells[cell * FIELDS + COUNT];
  }

  long firstUnixNanos(int cell) {
    return cells[cell * FIELDS + FIRST_TIME];
  }

  /** The key of the latest record. A store consumes one log partition. */
  RecordKey last(int cell) {
    int at = cell * FIELDS;
    return new RecordKey(
        cells[at + LAST_TIME], 0, cells[at + LAST_OFFSET], (int) cells[at + LAST_INDEX]);
  }

  void add(int template, long count, long firstUnixNanos, RecordKey last) {
    int known = size();
    int cell = cellOf(template);
    int at = cell * FIELDS;
    if (at == cells.length) {
      cells = Arrays.copyOf(cells, 2 * at);
    }
    size = Math.max(size, cell + 1);
    cells[at + TEMPLATE] = template;
    cells[at + COUNT] += count;
    if (cell == known || firstUnixNanos < cells[at + FIRST_TIME]) {
      cells[at + FIRST_TIME] = firstUnixNanos;
    }
    if (cell == known || last.compareTo(last(cell)) > 0) {
      cells[at + LAST_TIME] = last.orderUnixNanos();
      cells[at + LAST_OFFSET] = last.offset();
      cells[at + LAST_INDEX] = last.index();
    }
  }

  /** The cell of a template, or the next free one. */
  private int cellOf(int template) {
    if (numbers == null && size > SCANNED_CELLS_MAX) {
      numbers = new LongNumbers();
      for (int cell = 0; cell < size; cell++) {
        var _ = numbers.number(template(cell));
      }
    }
    if (numbers != null) {
      return numbers.number(template);
    }
    int cell = 0;
    while (cell < size && template(cell) != template) {
      cell++;
    }
    return cell;
  }

  /** Adds a cell of other counts to a template. */
  void add(int template, SummaryCounts other, int cell) {
    add(template, other.count(cell), other.firstUnixNanos(cell), other.last(cell));
  }

  /**
   * Returns these counts under other templates.
   *
   * @param replacements for each cell, a template, or a negative number to omit its records
   */
  SummaryCounts replaced(int[] replacements) {
    SummaryCounts result = new SummaryCounts();
    result.omitted = omitted;
    for (int cell = 0; cell < replacements.length; cell++) {
      if (replacements[cell] < 0) {
        result.omitted += count(cell);
      } else {
        result.add(replacements[cell], this, cell);
      }
    }
    result.generalizedSize = result.size();
    return result;
  }
}

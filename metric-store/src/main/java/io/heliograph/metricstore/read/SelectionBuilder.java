package io.heliograph.metricstore.read;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.SlotTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Merges the rows of several sources into distinct, sorted series. Confined to one thread. */
final class SelectionBuilder {

  /** The arrays and hash tables that a series needs until the selection is built. */
  private static final int WORKING_SERIES_BYTES = 64;

  /** The arrays that a row needs while its source is added. */
  private static final int WORKING_ROW_BYTES = 36;

  /** The rows of one source, and the number of each row's series. */
  // Lives for one selection and is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  private record SourceRows(int source, int[] rows, int[] series) {}

  private final SearchBudget budget;
  private final SearchBudget memory;
  private final Reservation workingMemory;
  private final List<DistinctParts> parts;
  private final List<SourceRows> sources = new ArrayList<>();
  private final SlotTable numbers = new SlotTable();
  private final BitSet shared = new BitSet();

  /** The numbers of each series' parts, by kind. */
  private final int[][] columns = new int[PartKind.COUNT][0];

  private int size;
  private int rowCount;

  /** The number of series that are in {@link #numbers}. */
  private int hashedCount;

  /**
   * @param memory is charged with the selection
   */
  SelectionBuilder(SearchBudget budget, SearchBudget memory) {
    this.budget = budget;
    this.memory = memory;
    this.workingMemory = new Reservation(memory);
    this.parts =
        PartKind.all().stream().map(kind -> new DistinctParts(kind, budget, memory)).toList();
  }

  /** The identities of the series in some rows of one source. Their points cannot be read. */
  static Selection ofSource(
      ReadSource source, int[] rows, SearchBudget budget, SearchBudget memory) {
    SelectionBuilder builder = new SelectionBuilder(budget, memory);
    builder.add(-1, source, rows);
    return builder.build();
  }

  /** Adds the rows of the next source. If its index is corrupt, no series is added. */
  void add(int number, ReadSource source, int[] rows) {
    if (rows.length == 0) {
      return;
    }
    workingMemory.growTo(
        (long) WORKING_SERIES_BYTES * (size + rows.length)
            + (long) WORKING_ROW_BYTES * rows.length
            + (long) Integer.BYTES * rowCount);
    int[][] partNumbers = partNumbers(source, rows);
    // Several shards may have sent a copy of the same series. Other sources have no duplicates.
    boolean areAllNew = size == 0 && !(source instanceof CopiedSource);
    int[] series = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      int known = areAllNew ? -1 : find(partNumbers, i, i == 0 ? 0 : series[i - 1] + 1);
      series[i] = known < 0 ? append(partNumbers, i) : known;
      if (source.isShare(rows[i])) {
        shared.set(series[i]);
      }
    }
    sources.add(new SourceRows(number, rows, series));
    rowCount += rows.length;
  }

  private int[][] partNumbers(ReadSource source, int[] rows) {
    int[][] ordinals = new int[PartKind.COUNT][rows.length];
    source.inSlices(
        rows.length,
        (index, from, to) -> {
          for (int i = from; i < to; i++) {
            for (int kind = 0; kind < PartKind.COUNT; kind++) {
              ordinals[kind][i] = index.ordinal(PartKind.all().get(kind), rows[i]);
            }
          }
        });
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      parts.get(kind).renumber(source, ordinals[kind]);
    }
    return ordinals;
  }

  /**
   * The series that has the parts of row {@code i}, or -1.
   *
   * @param expected is checked first, because blocks mostly have the same series in the same order
   */
  private int find(int[][] partNumbers, int i, int expected) {
    if (expected < size && hasParts(expected, partNumbers, i)) {
      return expected;
    }
    for (; hashedCount < size; hashedCount++) {
      numbers.add(hash(columns, hashedCount), hashedCount);
    }
    int hash = hash(partNumbers, i);
    for (int slot = numbers.first(hash); numbers.isTaken(slot); slot = numbers.next(slot)) {
      if (numbers.hash(slot) == hash && hasParts(numbers.number(slot), partNumbers, i)) {
        return numbers.number(slot);
      }
    }
    return -1;
  }

  private boolean hasParts(int series, int[][] partNumbers, int i) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      if (columns[kind][series] != partNumbers[kind][i]) {
        return false;
      }
    }
    return true;
  }

  private static int hash(int[][] partNumbers, int i) {
    long hash = 0;
    for (int[] ofKind : partNumbers) {
      hash = ByteHash.hash(ofKind[i], hash);
    }
    return (int) hash;
  }

  private int append(int[][] partNumbers, int i) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      if (size == columns[kind].length) {
        columns[kind] =
            Arrays.copyOf(columns[kind], size + Math.max(size / 2, partNumbers[kind].length - i));
      }
      columns[kind][size] = partNumbers[kind][i];
    }
    return size++;
  }

  Selection build() {
    memory.reserve((PartKind.COUNT + 1L) * Integer.BYTES * size + (long) Long.BYTES * rowCount);
    byte[][][] distinct = parts.stream().map(DistinctParts::toArray).toArray(byte[][][]::new);
    int[] positions = SeriesOrder.positions(distinct, columns, size, budget);
    int[][] sorted = new int[PartKind.COUNT][size];
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      for (int series = 0; series < size; series++) {
        sorted[kind][positions[series]] = columns[kind][series];
      }
    }
    BitSet sharedPositions = new BitSet();
    shared.stream().forEach(series -> sharedPositions.set(positions[series]));
    int[] firstPlaces = firstPlaces(positions);
    long[] places = places(positions, firstPlaces.clone());
    workingMemory.release();
    return new Selection(distinct, sorted, firstPlaces, places, sharedPositions);
  }

  private int[] firstPlaces(int[] positions) {
    int[] first = new int[size + 1];
    for (SourceRows source : sources) {
      for (int series : source.series) {
        first[positions[series] + 1]++;
      }
    }
    for (int position = 0; position < size; position++) {
      first[position + 1] += first[position];
    }
    return first;
  }

  private long[] places(int[] positions, int[] nextPlaces) {
    long[] places = new long[rowCount];
    for (SourceRows source : sources) {
      for (int i = 0; i < source.rows.length; i++) {
        places[nextPlaces[positions[source.series[i]]]++] =
            (long) source.source << Integer.SIZE | source.rows[i];
      }
    }
    return places;
  }
}

package io.heliograph.tracestore.rollup;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.rollup.SliceTable;
import io.heliograph.tracestore.red.Red;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One table of a time slice: a cell of sums per key number. Spans and encoded tables are only
 * collected, and {@link #encode} merges them key by key. A cell that does not change is therefore
 * never decoded. Confined to one thread.
 */
final class Cells {

  private static final int END = Integer.MAX_VALUE;

  private final List<SliceTable> tables = new ArrayList<>();

  /** For each span: twice the number of its key, plus one for an error. */
  private int[] codes = {};

  private double[] weights = {};
  private long[] durations = {};
  private int size;

  /** Iterates over the cells of an encoded table, which are sorted by key. */
  private static final class Cursor {
    private final ByteInput in;
    private int key;
    private int start;
    private int length;

    Cursor(SliceTable table) {
      in = table.input();
      next();
    }

    void next() {
      if (in.remaining() == 0) {
        key = END;
      } else {
        key += in.size();
        length = in.count();
        start = in.skip(length);
      }
    }

    ByteInput cell() {
      return new ByteInput(in.array(), start, length);
    }
  }

  /** Writes cells in the order of their keys. */
  private static final class Encoder {
    private final ByteOutput out = new ByteOutput(1 << 10);
    private final ByteOutput cell = new ByteOutput(256);
    private int previous;

    void write(int key, Red sums) {
      cell.clear();
      sums.encode(cell);
      write(key, cell.array(), 0, cell.length());
    }

    void write(int key, byte[] source, int start, int length) {
      out.varint(key - previous);
      out.byteString(source, start, length);
      previous = key;
    }
  }

  /**
   * Adds each cell of a table to the accumulator of its key number.
   *
   * @param sums returns null to skip a key
   */
  static void addTo(SliceTable table, IntFunction<@Nullable Red> sums) {
    for (Cursor cursor = new Cursor(table); cursor.key != END; cursor.next()) {
      Red sum = sums.apply(cursor.key);
      if (sum != null) {
        sum.include(cursor.cell());
      }
    }
  }

  static Map<Integer, Red> decode(SliceTable table) {
    Map<Integer, Red> cells = new HashMap<>();
    addTo(table, key -> cells.computeIfAbsent(key, _ -> new Red(_ -> {})));
    return cells;
  }

  /** Returns a table in which key i has the number {@code numbers[i]}. */
  static SliceTable renumber(SliceTable table, int[] numbers) {
    SortedMap<Integer, Red> cells = new TreeMap<>();
    addTo(table, key -> cells.computeIfAbsent(numbers[key], _ -> new Red(_ -> {})));
    Cells renumbered = new Cells();
    renumbered.set(cells);
    return renumbered.encode();
  }

  /** See {@link Red#count(double, boolean, long)}. */
  void count(int key, double weight, boolean isError, long nanos) {
    reserve(1);
    codes[size] = 2 * key + (isError ? 1 : 0);
    weights[size] = weight;
    durations[size++] = nanos;
  }

  private void reserve(int spans) {
    if (size + spans > codes.length) {
      codes = Arrays.copyOf(codes, Math.max(2 * size, size + spans));
      weights = Arrays.copyOf(weights, codes.length);
      durations = Arrays.copyOf(durations, codes.length);
    }
  }

  /** The number of spans that were passed to {@link #count}, less those that were retracted. */
  long countedSpans() {
    return size - 2 * Arrays.stream(weights, 0, size).filter(weight -> weight < 0).count();
  }

  void include(SliceTable table) {
    tables.add(table);
  }

  void include(Cells other) {
    tables.addAll(other.tables);
    reserve(other.size);
    System.arraycopy(other.codes, 0, codes, size, other.size);
    System.arraycopy(other.weights, 0, weights, size, other.size);
    System.arraycopy(other.durations, 0, durations, size, other.size);
    size += other.size;
  }

  /** Replaces all cells with normalized sums. */
  void set(SortedMap<Integer, Red> cells) {
    Encoder encoder = new Encoder();
    cells.forEach(encoder::write);
    size = 0;
    tables.clear();
    tables.add(SliceTable.of(encoder.out));
  }

  SliceTable encode() {
    if (size == 0 && tables.size() == 1) {
      return tables.getFirst();
    }
    int[] order = orderByKey();
    Cursor[] cursors = tables.stream().map(Cursor::new).toArray(Cursor[]::new);
    Encoder encoder = new Encoder();
    Red sums = new Red(_ -> {});
    for (int next = 0; ; ) {
      int key = next < size ? key(order[next]) : END;
      if (cursors.length == 1) {
        for (Cursor only = cursors[0]; only.key < key; only.next()) {
          encoder.write(only.key, only.in.array(), only.start, only.length);
        }
      }
      for (Cursor cursor : cursors) {
        key = Math.min(key, cursor.key);
      }
      if (key == END) {
        return SliceTable.of(encoder.out);
      }
      sums.clear();
      for (Cursor cursor : cursors) {
        if (cursor.key == key) {
          sums.include(cursor.cell());
          cursor.next();
        }
      }
      boolean hasRetractions = false;
      for (; next < size && key(order[next]) == key; next++) {
        int span = order[next];
        sums.count(weights[span], (codes[span] & 1) != 0, durations[span]);
        hasRetractions |= weights[span] < 0;
      }
      if (!hasRetractions || sums.normalize()) {
        encoder.write(key, sums);
      }
    }
  }

  private int key(int span) {
    return codes[span] >> 1;
  }

  /** A counting sort, unless there are far more keys than spans. */
  private int[] orderByKey() {
    int keyCount = Arrays.stream(codes, 0, size).max().orElse(0) / 2 + 1;
    if (keyCount > 64L * size) {
      return IndirectSort.mergesort(0, size, (left, right) -> key(left) - key(right));
    }
    int[] starts = new int[keyCount + 1];
    for (int span = 0; span < size; span++) {
      starts[key(span) + 1]++;
    }
    for (int key = 0; key < keyCount; key++) {
      starts[key + 1] += starts[key];
    }
    int[] order = new int[size];
    for (int span = 0; span < size; span++) {
      order[starts[key(span)]++] = span;
    }
    return order;
  }
}

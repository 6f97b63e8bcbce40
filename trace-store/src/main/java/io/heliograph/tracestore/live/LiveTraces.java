package io.heliograph.tracestore.live;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.storage.table.SlotTable;
import io.heliograph.tracestore.span.TraceId;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Tracks the trace of each live span, and when each trace last received a span. Traces are numbered
 * in arrival order. Confined to the stripe's lane.
 */
final class LiveTraces {

  /** Maximum bytes per trace, including its share of the hash table. */
  static final int TRACE_BYTES = 8 * Long.BYTES;

  private static final int INITIAL = 16;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** Insertion sort is used for up to this many rows. */
  private static final int SMALL = 24;

  private final SlotTable numbers = new SlotTable();
  private long[] highs = new long[INITIAL];
  private long[] lows = new long[INITIAL];
  private long[] starts = new long[INITIAL];
  private long[] updatedAt = new long[INITIAL];
  private long[] bytes = new long[INITIAL];
  private int size;

  /** The trace of each row of the live table. */
  private int[] traceOfRow = new int[INITIAL];

  private int rowCount;

  /** Adds the new rows of {@code view}, received at {@code nowNanos}. */
  void include(LiveTable.View view, long nowNanos) {
    if (view.size() > traceOfRow.length) {
      traceOfRow = Arrays.copyOf(traceOfRow, Math.max(view.size(), 2 * traceOfRow.length));
    }
    for (; rowCount < view.size(); rowCount++) {
      int trace = number(view.traceId(rowCount));
      traceOfRow[rowCount] = trace;
      starts[trace] = Math.min(starts[trace], view.start(rowCount));
      updatedAt[trace] = nowNanos;
      bytes[trace] += view.length(rowCount);
    }
  }

  /** Copies each trace's last update time from {@code before}, which must contain all traces. */
  void copyUpdateTimes(LiveTraces before) {
    for (int trace = 0; trace < size; trace++) {
      updatedAt[trace] = before.updatedAt[before.number(new TraceId(highs[trace], lows[trace]))];
    }
  }

  /** Returns the number of a trace, adding the trace if it is new. */
  private int number(TraceId id) {
    int hash = hash(id.high(), id.low());
    for (int slot = numbers.first(hash); numbers.isTaken(slot); slot = numbers.next(slot)) {
      int trace = numbers.number(slot);
      if (lows[trace] == id.low() && highs[trace] == id.high()) {
        return trace;
      }
    }
    return append(id, hash);
  }

  private static int hash(long high, long low) {
    return (int) (((low ^ (high * MULTIPLIER)) * MULTIPLIER) >>> 32);
  }

  private int append(TraceId id, int hash) {
    if (size == highs.length) {
      grow();
    }
    int trace = size++;
    numbers.add(hash, trace);
    highs[trace] = id.high();
    lows[trace] = id.low();
    starts[trace] = Long.MAX_VALUE;
    bytes[trace] = 0;
    return trace;
  }

  private void grow() {
    int capacity = 2 * size;
    highs = Arrays.copyOf(highs, capacity);
    lows = Arrays.copyOf(lows, capacity);
    starts = Arrays.copyOf(starts, capacity);
    updatedAt = Arrays.copyOf(updatedAt, capacity);
    bytes = Arrays.copyOf(bytes, capacity);
  }

  int size() {
    return size;
  }

  /** Returns the traces that have received no span since {@code sinceNanos}. */
  BitSet quiet(long sinceNanos) {
    BitSet quiet = new BitSet(size);
    for (int trace = 0; trace < size; trace++) {
      if (updatedAt[trace] - sinceNanos <= 0) {
        quiet.set(trace);
      }
    }
    return quiet;
  }

  /** Adds the least recently updated traces to {@code chosen} until it reaches the given size. */
  void chooseOldest(BitSet chosen, long wantedBytes) {
    long chosenBytes = bytes(chosen);
    int[] byAge =
        IndirectSort.mergesort(
            0, size, (left, right) -> Long.signum(updatedAt[left] - updatedAt[right]));
    for (int i = 0; i < size && chosenBytes < wantedBytes; i++) {
      if (!chosen.get(byAge[i])) {
        chosen.set(byAge[i]);
        chosenBytes += bytes[byAge[i]];
      }
    }
  }

  /** Total size of the encoded spans of the given traces. */
  long bytes(BitSet traces) {
    return traces.stream().mapToLong(trace -> bytes[trace]).sum();
  }

  /** Counts the spans of the given traces. */
  int spanCount(BitSet traces) {
    int count = 0;
    for (int row = 0; row < rowCount; row++) {
      count += traces.get(traceOfRow[row]) ? 1 : 0;
    }
    return count;
  }

  int traceOf(int row) {
    return traceOfRow[row];
  }

  /** Returns the chosen traces' rows, sorted by trace start and within a trace by span start. */
  int[] rowsByTrace(BitSet chosen, LiveTable.View view) {
    int[] firstRows = firstRows(chosen);
    int[] ends = firstRows.clone();
    int[] rows = new int[firstRows[size]];
    for (int row = 0; row < rowCount; row++) {
      int trace = traceOfRow[row];
      if (chosen.get(trace)) {
        rows[ends[trace]++] = row;
      }
    }
    for (int trace = chosen.nextSetBit(0); trace >= 0; trace = chosen.nextSetBit(trace + 1)) {
      sortByStart(rows, firstRows[trace], ends[trace], view);
    }
    return rows;
  }

  /** Returns each trace's first row index with traces sorted by start, followed by the total. */
  private int[] firstRows(BitSet chosen) {
    int[] counts = new int[size];
    for (int row = 0; row < rowCount; row++) {
      counts[traceOfRow[row]]++;
    }
    int[] firstRows = new int[size + 1];
    int next = 0;
    for (int trace :
        IndirectSort.mergesort(
            0, size, (left, right) -> Long.compare(starts[left], starts[right]))) {
      firstRows[trace] = next;
      next += chosen.get(trace) ? counts[trace] : 0;
    }
    firstRows[size] = next;
    return firstRows;
  }

  /** Sorts {@code rows[from, to)} by start, stably. */
  private static void sortByStart(int[] rows, int from, int to, LiveTable.View view) {
    if (to - from > SMALL) {
      int[] part = Arrays.copyOfRange(rows, from, to);
      int[] order =
          IndirectSort.mergesort(
              0,
              part.length,
              (left, right) -> Long.compare(view.start(part[left]), view.start(part[right])));
      for (int i = 0; i < order.length; i++) {
        rows[from + i] = part[order[i]];
      }
    } else {
      insertionSort(rows, from, to, view);
    }
  }

  private static void insertionSort(int[] rows, int from, int to, LiveTable.View view) {
    for (int i = from + 1; i < to; i++) {
      int row = rows[i];
      long start = view.start(row);
      int at = i;
      for (; at > from && view.start(rows[at - 1]) > start; at--) {
        rows[at] = rows[at - 1];
      }
      rows[at] = row;
    }
  }
}

package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.table.Counts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The search for the exact quantiles of one function. Each quantile of each cell has a range of
 * keys that holds its value. The range starts as a bucket, and each pass narrows it until it is a
 * single key. The ranges of a cell are equal or disjoint. Confined to one thread.
 */
final class RankSearch {

  private static final int CELL_BYTES = 64;
  private static final int RANGE_BYTES = 56;

  /** So few values are always collected, because slots would be no smaller. */
  private static final int ALWAYS_COLLECTED = 64;

  private static final int SLOTS_MIN = 16;

  /** A slot is three times as large as a value, and every worker has its own slots. */
  private static final int VALUES_PER_SLOT = 8;

  private final OverTimeCollector buckets;
  private final List<Quantile> quantiles;

  /** By cell: the number of its values. */
  private final long[] totals;

  /** By cell and quantile; empty for a cell without values. */
  private final KeyRange[][] ranges;

  /** The cells that have an unresolved range. A pass numbers them by their index here. */
  private int[] openCells;

  /**
   * @param buckets the result of the first pass
   */
  RankSearch(OverTimeCollector buckets, MemoryTracker memory) {
    this.buckets = buckets;
    this.quantiles = buckets.quantiles();
    memory.take(buckets.cellCount() * (CELL_BYTES + (long) RANGE_BYTES * quantiles.size()));
    totals = new long[buckets.cellCount()];
    ranges = new KeyRange[totals.length][];
    Arrays.setAll(ranges, this::locate);
    openCells = open(IntStream.range(0, totals.length));
  }

  private KeyRange[] locate(int cell) {
    CellValues.Histograms values = (CellValues.Histograms) buckets.aggregates();
    Counts histogram = values.histogram(cell);
    if (histogram == null) {
      return new KeyRange[0];
    }
    totals[cell] = histogram.total();
    KeyRange[] located = new KeyRange[quantiles.size()];
    Arrays.setAll(located, i -> values.range(cell, quantiles.get(i).rank(totals[cell])));
    return located;
  }

  private int[] open(IntStream cells) {
    return cells.filter(cell -> !openRanges(cell).isEmpty()).toArray();
  }

  /** The distinct unresolved ranges of a cell, ascending. */
  private List<KeyRange> openRanges(int cell) {
    List<KeyRange> open = new ArrayList<>(1);
    for (KeyRange range : ranges[cell]) {
      if (!range.isResolved() && (open.isEmpty() || !open.getLast().equals(range))) {
        open.add(range);
      }
    }
    return open;
  }

  boolean isDone() {
    return openCells.length == 0;
  }

  /**
   * Writes the {@link PassPlan} of the next pass. It collects the smallest ranges, and subdivides
   * the others.
   *
   * @param valuesMax the number of values to collect, besides those of very small ranges
   */
  void plan(long valuesMax, ByteOutput out) {
    List<List<KeyRange>> open = Arrays.stream(openCells).mapToObj(this::openRanges).toList();
    long[] counts = open.stream().flatMap(List::stream).mapToLong(this::valuesAtMost).toArray();
    long countMax = Math.max(ALWAYS_COLLECTED, smallestExcluded(counts, valuesMax) - 1);
    long subdivided = Arrays.stream(counts).filter(count -> count > countMax).count();
    long share = valuesMax / VALUES_PER_SLOT / Math.max(1, subdivided);
    int slotCount = Integer.highestOneBit(Math.clamp(share, SLOTS_MIN, PassPlan.SLOTS_MAX));
    ByteOutput cells = new ByteOutput(256);
    buckets.encodeCells(openCells, cells);
    PassPlan.encode(
        cells, open, range -> valuesAtMost(range) > countMax ? slotCount : PassPlan.COLLECTED, out);
  }

  /** A range has fewer stored values than this if they have weights. */
  private long valuesAtMost(KeyRange range) {
    return range.count() / buckets.counting().unit;
  }

  /** Sorts the counts, and returns the first at which their sum exceeds a limit. */
  private static long smallestExcluded(long[] counts, long limit) {
    Arrays.sort(counts);
    long sum = 0;
    for (long count : counts) {
      sum += count;
      if (sum > limit) {
        return count;
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * Narrows the ranges with the result of the planned pass.
   *
   * @return false if the pass saw other values than the previous one, which ends the search
   */
  boolean narrow(RangeValues found) {
    for (int planned = 0; planned < openCells.length; planned++) {
      int cell = openCells[planned];
      if (!found.hasCounts(planned, openRanges(cell), totals[cell])) {
        return false;
      }
      for (int i = 0; i < quantiles.size(); i++) {
        KeyRange range = ranges[cell][i];
        if (!range.isResolved()) {
          ranges[cell][i] = found.narrow(planned, range, quantiles.get(i).rank(totals[cell]));
        }
      }
    }
    openCells = open(Arrays.stream(openCells));
    return true;
  }

  /** The series of a search that is done. */
  Stream<SpanMetricSeries> series() {
    return buckets.series(
        (cell, quantile) -> totals[cell] == 0 ? Double.NaN : ranges[cell][quantile].value());
  }
}

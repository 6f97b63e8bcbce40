package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.series.TimeWindows;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the points of blocks' rows in a time range, and charges them to the budget. Corrupt data is
 * skipped with a warning. Confined to one thread.
 */
final class RowReader {

  /** The decoded size of a number, as {@link SeriesPoints#sizeBytes} counts it. */
  private static final long NUMBER_BYTES = 36;

  /** Numbers are charged to the budget in batches of this size, because threads share it. */
  private static final int UNCHARGED_NUMBERS_MAX = 1 << 14;

  private static final long BUFFER_STEP_BYTES = 1 << 14;

  private final long startUnixNanos;
  private final long endUnixNanos;
  private final SearchBudget budget;
  private final ReadWarnings warnings;
  private final List<PointScan> scans = new ArrayList<>();

  /** Holds the numbers of one row while they are summarized. */
  private final NumberBuffer summarized = new NumberBuffer(Double.NaN, TimeWindows.ALL);

  /** The pages and timestamps that the scans hold. */
  private final Reservation buffers;

  private long bufferBytes;
  private boolean withLists = true;
  private int unchargedNumbers;
  private long pointsRead;
  private long joinedPages;
  private long joinedBytes;

  RowReader(long startUnixNanos, long endUnixNanos, SearchBudget budget, ReadWarnings warnings) {
    this.startUnixNanos = startUnixNanos;
    this.endUnixNanos = endUnixNanos;
    this.budget = budget;
    this.buffers = new Reservation(budget);
    this.warnings = warnings;
  }

  /** Lets the scans that are added later omit buckets and quantiles. */
  void skipLists() {
    withLists = false;
  }

  PointScan add(PointScan scan) {
    if (!withLists) {
      scan.skipLists();
    }
    scans.add(scan);
    return scan;
  }

  /** Divides one thread's cache among the scans. */
  void shareCache() {
    scans.forEach(scan -> scan.shareCacheAmong(scans.size()));
  }

  /** An increment's row of a series; negative if it has none, or if its index is corrupt. */
  int rowOf(PointScan increment, int series) {
    try {
      return increment.index().rowOf(series);
    } catch (CorruptFileException e) {
      warnings.corrupt(e);
      return -1;
    }
  }

  /** Appends the numbers of a row to a buffer. */
  void readNumbers(PointScan scan, int row, NumberBuffer into) {
    // This is readPages without a lambda, which would be allocated for each series and block.
    int before = into.size();
    long pages = scan.pagesRead();
    bufferBytes -= scan.sizeBytes();
    try {
      if (!warnings.isUnreachable(scan.block())
          && scan.index().overlaps(row, startUnixNanos, endUnixNanos)) {
        scan.readNumbers(row, startUnixNanos, endUnixNanos, into);
      }
    } catch (CorruptFileException e) {
      warnings.corrupt(scan.block(), e);
    }
    countPages(scan, pages);
    countNumbers(into.size() - before);
  }

  /** Passes the points of a row to the sink, if there are any. */
  void read(
      PointScan scan,
      int row,
      PointShape shape,
      boolean withExemplars,
      Consumer<SeriesPoints> sink) {
    readPages(
        scan,
        () -> {
          if (scan.index().overlaps(row, startUnixNanos, endUnixNanos)) {
            emit(scan.read(row, shape, withExemplars, startUnixNanos, endUnixNanos), sink);
          }
        });
  }

  /** Summarizes the numbers of a block's row in a subrange. */
  void summarize(
      PointScan scan,
      int row,
      long subrangeStartUnixNanos,
      long subrangeEndUnixNanos,
      long[] cutsUnixNanos,
      Consumer<PointSummary> sink) {
    long from = Math.max(subrangeStartUnixNanos, startUnixNanos);
    long to = Math.min(subrangeEndUnixNanos, endUnixNanos);

    readPages(
        scan,
        () -> {
          if (from >= to || !scan.index().overlaps(row, from, to)) {
            return;
          }
          summarized.clear();
          if (scan.readPlainNumbers(row, from, to, summarized)) {
            unchargedNumbers += summarized.size();
            summarized.summarize(cutsUnixNanos, sink);
          } else {
            emit(
                scan.read(row, PointShape.NUMBER, false, from, to),
                points -> PointSummary.between(points, cutsUnixNanos).forEach(sink));
          }
        });
  }

  /** A block's stored summaries of a row; empty if it has none. */
  List<PointSummary> summaries(PointScan scan, int row) {
    List<PointSummary> found = new ArrayList<>();
    readPages(scan, () -> found.addAll(scan.summaries(row)));
    return found;
  }

  /** Passes the timestamps of a block's row to the sink. */
  void times(PointScan scan, int row, Consumer<long[]> sink) {
    readPages(scan, () -> sink.accept(scan.times(row)));
  }

  /** Appends the numbers that are in the range to a buffer. */
  void addInRange(SeriesPoints points, NumberBuffer into) {
    int from = points.indexOf(startUnixNanos);
    int to = points.indexOf(endUnixNanos);
    into.add(points, from, to);
    countNumbers(to - from);
  }

  /** Passes the points in the range to the sink, if there are any. */
  void showInRange(SeriesPoints points, Consumer<SeriesPoints> sink) {
    int from = points.indexOf(startUnixNanos);
    int to = points.indexOf(endUnixNanos);
    if (from < to) {
      emit(points.slice(from, to), sink);
    }
  }

  boolean isInRange(PointSummary summary) {
    return summary.firstTimeUnixNanos() >= startUnixNanos
        && summary.lastTimeUnixNanos() < endUnixNanos;
  }

  private void emit(SeriesPoints points, Consumer<SeriesPoints> sink) {
    charge(points.size(), points.sizeBytes());
    if (points.size() > 0) {
      sink.accept(points);
    }
  }

  private void readPages(PointScan scan, Runnable reading) {
    long pages = scan.pagesRead();
    bufferBytes -= scan.sizeBytes();
    try {
      if (!warnings.isUnreachable(scan.block())) {
        reading.run();
      }
    } catch (CorruptFileException e) {
      warnings.corrupt(scan.block(), e);
    }
    countPages(scan, pages);
  }

  private void countPages(PointScan scan, long pagesBefore) {
    bufferBytes += scan.sizeBytes();
    buffers.growTo(bufferBytes & -BUFFER_STEP_BYTES);
    if (scan.pagesRead() > pagesBefore) {
      budget.pageDecoded();
      // One series may be in hundreds of blocks in an object store.
      budget.checkTime();
    }
  }

  /** Counts numbers that were appended to a buffer. */
  void countNumbers(int count) {
    unchargedNumbers += count;
    if (unchargedNumbers >= UNCHARGED_NUMBERS_MAX) {
      chargeNumbers();
    }
  }

  /** Charges the budget for the numbers appended to buffers since the last charge. */
  void chargeNumbers() {
    int count = unchargedNumbers;
    unchargedNumbers = 0;
    charge(count, NUMBER_BYTES * count);
  }

  private void charge(int points, long bytes) {
    budget.decoding(bytes);
    budget.reading(points);
    budget.rowsMatched(points);
    pointsRead += points;
  }

  /** Adds the statistics of another thread's reader. */
  void join(RowReader other) {
    pointsRead += other.pointsRead;
    joinedPages += other.pagesRead();
    joinedBytes += other.bytesRead();
  }

  void release() {
    buffers.release();
  }

  long pointsRead() {
    return pointsRead;
  }

  long pagesRead() {
    return joinedPages + scans.stream().mapToLong(PointScan::pagesRead).sum();
  }

  long bytesRead() {
    return joinedBytes + scans.stream().mapToLong(PointScan::bytesRead).sum();
  }
}

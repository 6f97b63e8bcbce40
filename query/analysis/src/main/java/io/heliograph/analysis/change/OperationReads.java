package io.heliograph.analysis.change;

import com.google.common.base.Suppliers;
import com.google.common.math.LongMath;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.catalogue.SpanChoice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the RED metrics of a query's operations from the service rollups. Each bound that is inside
 * a slice of the rollups costs a scan of that slice's spans. At high traffic, only the ranges whose
 * bounds the request names get that scan. Thread-safe.
 */
final class OperationReads {

  /** The width of the narrowest slices. */
  private static final long SLICE_NANOS = Duration.ofSeconds(10).toNanos();

  /** The number of stored spans per slice from which traffic is high. */
  static final long BUSY_SLICE_SPANS = 20_000;

  private final Traces traces;
  private final ChangeQuery query;
  private final Supplier<Boolean> isBusy = Suppliers.memoize(this::isBusy);

  OperationReads(Traces traces, ChangeQuery query) {
    this.traces = traces;
    this.query = query;
  }

  Found<List<OperationSeries>> exact(TimeRange range) {
    Listing<OperationSeries> found = read(query.selection().spans(), range);
    return Found.of(found.entries(), found.outcome().warnings());
  }

  /** Reads about the given range, for its ratios and durations but not for its counts. */
  Found<List<OperationSeries>> probe(TimeRange range) {
    TimeRange aligned = aligned(range);
    return exact(aligned.equals(range) || isBusy.get() ? aligned : range);
  }

  /** At high traffic, moves a baseline back by less than a slice, so that it ends with one. */
  TimeRange shifted(TimeRange baseline) {
    long shift = Math.floorMod(baseline.endUnixNanos(), SLICE_NANOS);
    return shift == 0 || shift > baseline.startUnixNanos() || !isBusy.get()
        ? baseline
        : new TimeRange(baseline.startUnixNanos() - shift, baseline.endUnixNanos() - shift);
  }

  /**
   * The slices within a range. If there is none, the slice around its middle, unless that would be
   * more than twice as long.
   */
  static TimeRange aligned(TimeRange range) {
    long length = ComparedRanges.lengthNanos(range);
    long first = Math.ceilDiv(range.startUnixNanos(), SLICE_NANOS);
    long end = Math.floorDiv(range.endUnixNanos(), SLICE_NANOS);
    if (first < end) {
      return new TimeRange(first * SLICE_NANOS, end * SLICE_NANOS);
    }
    long middle = range.startUnixNanos() + length / 2;
    long start = middle - Math.floorMod(middle, SLICE_NANOS);
    return 2 * length < SLICE_NANOS
        ? range
        : new TimeRange(start, LongMath.saturatedAdd(start, SLICE_NANOS));
  }

  /** Counts all of the tenant's spans, because the selected ones share their pages. */
  private boolean isBusy() {
    TimeRange range = aligned(query.ranges().range());
    long spans =
        read(SpanChoice.of(Optional.empty(), Optional.empty()), range).entries().stream()
            .mapToLong(operation -> operation.steps().getFirst().red().storedSpanCount())
            .sum();
    return (double) spans * SLICE_NANOS / ComparedRanges.lengthNanos(range) >= BUSY_SLICE_SPANS;
  }

  private Listing<OperationSeries> read(SpanChoice spans, TimeRange range) {
    return traces.red(query.call()).operationTotals(spans, range);
  }
}

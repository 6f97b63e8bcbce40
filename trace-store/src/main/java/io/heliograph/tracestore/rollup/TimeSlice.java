package io.heliograph.tracestore.rollup;

import java.time.Duration;
import java.util.List;

/**
 * The sums of the spans of one partition that start in an aligned interval. Immutable.
 *
 * @param firstUnixNanos the earliest start of a span
 * @param lastUnixNanos the latest start of a span
 * @param spanCount the number of stored spans
 * @param parts the same spans in the non-empty slices of the next width, oldest first; empty at the
 *     smallest width, or if they were pruned
 * @param updatedAt the rollup's {@link Coverage#endOffset} when spans were last added
 */
record TimeSlice(
    long firstUnixNanos,
    long lastUnixNanos,
    long spanCount,
    Cells spans,
    Cells calls,
    List<TimeSlice> parts,
    long updatedAt) {

  /** The widths of the levels, from the top. Each is a multiple of the next. */
  static final List<Long> WIDTHS_NANOS =
      List.of(
          Duration.ofHours(1).toNanos(),
          Duration.ofMinutes(5).toNanos(),
          Duration.ofMinutes(1).toNanos(),
          Duration.ofSeconds(10).toNanos());

  /** Parts are worth keeping if they have this many spans per byte. A span takes about 40. */
  private static final int SPANS_PER_BYTE = 2;

  /** Charged per slice, because a scan of a few spans is as fast as a slice of them. */
  private static final int OVERHEAD_BYTES = 256;

  TimeSlice {
    parts = List.copyOf(parts);
  }

  private long ownBytes() {
    return (long) OVERHEAD_BYTES + spans.sizeBytes() + calls.sizeBytes();
  }

  /** The approximate memory of this slice and its parts. */
  long sizeBytes() {
    return ownBytes() + parts.stream().mapToLong(TimeSlice::sizeBytes).sum();
  }

  /**
   * Drops the parts that are large compared with their spans, which queries then scan instead.
   *
   * @param keptSince the offset at or after which a slice must have been updated to keep its parts
   */
  TimeSlice prune(long keptSince) {
    long partBytes = parts.stream().mapToLong(TimeSlice::ownBytes).sum();
    boolean isKept = updatedAt >= keptSince || SPANS_PER_BYTE * partBytes <= spanCount;
    return with(
        spans,
        calls,
        isKept ? parts.stream().map(part -> part.prune(keptSince)).toList() : List.of());
  }

  /** Returns a copy whose cells are in memory. */
  TimeSlice load() {
    return with(spans.load(), calls.load(), parts.stream().map(TimeSlice::load).toList());
  }

  private TimeSlice with(Cells spanCells, Cells callCells, List<TimeSlice> finer) {
    return new TimeSlice(
        firstUnixNanos, lastUnixNanos, spanCount, spanCells, callCells, finer, updatedAt);
  }
}

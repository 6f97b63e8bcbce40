package io.heliograph.tracestore.search;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.RestOfPages;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.NoCopySources;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the pages of many traces, at any time and in all their homes. Confined to the searching
 * thread.
 *
 * <p>A few traces are looked up in the index. For many, {@link TracePeriods} first narrows down the
 * times. In each of those, and in the pages that the rollup does not cover, it is again cheaper
 * either to look them up or to read the trace IDs of all pages.
 *
 * <p>All of this grows with the retained data: ruling out 3 billion fragments takes 26 s, even for
 * a range of one minute. An {@link Attempt} has only seconds, so with that much data it looks only
 * near its range, as a sample does, and adds a warning.
 */
final class PagesOfTraces {

  /** The traces of one query of the index, or of one request to other shards. */
  private static final int BATCH = 2_048;

  /** A lookup of one trace in one partition costs about as much as probing this many rows. */
  private static final int ROWS_PER_LOOKUP = 500;

  /** Probing the stored hashes of some rows is about this many times cheaper than their pages. */
  private static final int ROLLUP_SPEEDUP = 32;

  /** Opening a partition's rollup costs about as much as probing this many rows. */
  private static final int ROWS_PER_ROLLUP = 16 * ROWS_PER_LOOKUP;

  /** The time to probe one row, which is the unit of the costs above. */
  private static final int ROW_NANOS = 9;

  /** An attempt spends at most this part of the query's time limit on distant partitions. */
  private static final int DISTANT_TIME_DIVISOR = 32;

  private final TraceReads reads;
  private final List<TraceId> traceIds;
  private final TimeRange range;

  /** Some pages, with the scan that listed them. */
  private record Listed(PageScan scan, List<ScannedPage> pages) {}

  private final List<Listed> listed = new ArrayList<>();

  /**
   * Lists the pages of this shard.
   *
   * @param range the range of the query
   * @param candidates other pages may be omitted
   * @param skippedTimes the pages that have a span in this range may be omitted
   */
  PagesOfTraces(
      TraceReads reads,
      List<TraceId> traceIds,
      TimeRange range,
      Candidates candidates,
      TimeRange skippedTimes) {
    this.range = range;
    this.reads = reads;
    this.traceIds = traceIds;
    Set<PageKey> seen = new HashSet<>();
    if (!traceIds.isEmpty()) {
      visitOwn(
          candidates,
          skippedTimes,
          (scan, pages) ->
              listed.add(
                  new Listed(scan, pages.stream().filter(page -> seen.add(page.key())).toList())));
    }
  }

  /**
   * Visits each page that may have spans of the traces.
   *
   * @param isRead selects among the pages of this shard
   * @param isWanted true for the traces, and possibly for others
   * @param visitor receives a page and the traces to read from it; called concurrently
   */
  void visit(
      Predicate<ScannedPage> isRead,
      TraceRows.Test isWanted,
      BiConsumer<ScannedPage, TraceRows.Test> visitor) {
    for (Listed some : listed) {
      PageScan scan = some.scan.again(some.pages.stream().filter(isRead).toList());
      reads.snapshot().sweep(scan, page -> visitor.accept(page, isWanted));
    }
    if (!(reads.sources() instanceof NoCopySources)) {
      for (List<TraceId> batch : Lists.partition(traceIds, BATCH)) {
        // A copied page may also have the traces of other batches.
        Set<TraceId> wanted = Set.copyOf(batch);
        reads
            .snapshot()
            .sweepByWorker(
                reads.copy(wanted),
                reads.budget(),
                () ->
                    page ->
                        visitor.accept(
                            page, (high, low) -> wanted.contains(new TraceId(high, low))));
      }
    }
  }

  /**
   * @param visitor receives some pages with the scan that listed them. A page can be repeated
   */
  private void visitOwn(
      Candidates candidates,
      TimeRange skippedTimes,
      BiConsumer<PageScan, List<ScannedPage>> visitor) {
    SearchSnapshot snapshot = reads.snapshot();
    if (snapshot.isSample()) {
      // A sample looks its traces up in memory, and takes no other candidates.
      lookUp(
          traces -> snapshot.scanTraces(traces, TimeRange.ALL, reads.budget()), traceIds, visitor);
      return;
    }
    TimeRange times = affordableTimes();
    List<PartitionReader> all = meeting(snapshot.partitions(), times);
    long rows = times.equals(TimeRange.ALL) ? snapshot.storageTotals().rows() : rows(all);
    if (reads.rollups().isEmpty() || !areFewer(rollupCost(rows, all.size()), traceIds, all)) {
      list(other -> scan(candidates, other, times), traceIds, all, rows, visitor);
      return;
    }
    Reservation memory = new Reservation(reads.budget());
    try {
      memory.growTo((long) TracePeriods.TRACE_BYTES * traceIds.size());
      TracePeriods periods = new TracePeriods(traceIds);
      RestOfPages rest = periods.probe(reads.rollups().get(), candidates, times, skippedTimes);
      periods.forEach(period ->
          list(
              other -> scan(candidates, other, period.range()),
              period.traceIds(),
              meeting(all, period.range()),
              period.rowCount(),
              visitor));
      List<PartitionReader> uncovered = all.stream().filter(rest::canChoose).toList();
      list(
          other -> snapshot.scan(rest.among(other), times, ScanOrder.OLDEST_FIRST, reads.budget()),
          traceIds,
          uncovered,
          uncovered.stream().mapToLong(rest::rowCount).sum(),
          visitor);
    } finally {
      memory.release();
    }
  }

  /** All times, unless an attempt cannot afford the partitions that are far from its range. */
  private TimeRange affordableTimes() {
    if (reads.budget().attemptLeft().isEmpty()) {
      return TimeRange.ALL;
    }
    List<PartitionReader> all = reads.snapshot().partitions();
    List<PartitionReader> near = meeting(all, range.withTraceMargin());
    int distant = all.size() - near.size();
    long cost =
        Math.min(
            (long) ROWS_PER_LOOKUP * traceIds.size() * distant,
            rollupCost(rows(all) - rows(near), distant));
    Duration affordable = reads.budget().limits().time().dividedBy(DISTANT_TIME_DIVISOR);
    if (Duration.ofNanos(ROW_NANOS * cost).compareTo(affordable) <= 0) {
      return TimeRange.ALL;
    }
    reads.warn(Attempt.WITHOUT_DISTANT_SPANS);
    return range.withTraceMargin();
  }

  private static List<PartitionReader> meeting(List<PartitionReader> partitions, TimeRange times) {
    return partitions.stream()
        .filter(one -> times.meets(one.state().minTimeUnixNanos(), one.state().maxTimeUnixNanos()))
        .toList();
  }

  private static long rows(List<PartitionReader> partitions) {
    return partitions.stream().mapToLong(one -> one.state().rows()).sum();
  }

  private static long rollupCost(long rows, int partitions) {
    return rows / ROLLUP_SPEEDUP + (long) ROWS_PER_ROLLUP * partitions;
  }

  private PageScan scan(Candidates candidates, Candidates other, TimeRange times) {
    return reads
        .snapshot()
        .scanTraces(Candidates.allOf(List.of(candidates, other)), times, reads.budget());
  }

  /** Whether probing some rows is cheaper than looking up some traces in some partitions. */
  private static boolean areFewer(
      long rows, List<TraceId> traces, List<PartitionReader> partitions) {
    return rows <= (long) ROWS_PER_LOOKUP * traces.size() * Math.max(1, partitions.size());
  }

  /**
   * Lists the pages of a scan that the index has for some traces, or all of them if that is
   * cheaper. It never is if evicted pages would be downloaded.
   *
   * @param scans narrows the scan to some candidates
   * @param partitions the partitions of the scan, and {@code rows} about how many rows it has
   */
  private void list(
      Function<Candidates, PageScan> scans,
      List<TraceId> traces,
      List<PartitionReader> partitions,
      long rows,
      BiConsumer<PageScan, List<ScannedPage>> visitor) {
    if (areFewer(rows, traces, partitions)
        && partitions.stream().noneMatch(PartitionReader::isEvicted)) {
      PageScan scan = scans.apply(Candidates.ALL);
      Iterator<ScannedPage> pages =
          Stream.generate(scan::next).takeWhile(Optional::isPresent).map(Optional::get).iterator();
      Iterators.partition(pages, BATCH).forEachRemaining(batch -> visitor.accept(scan, batch));
    } else {
      lookUp(scans, traces, visitor);
    }
  }

  private void lookUp(
      Function<Candidates, PageScan> scans,
      List<TraceId> traces,
      BiConsumer<PageScan, List<ScannedPage>> visitor) {
    Map<PageKey, ScannedPage> found = new ConcurrentHashMap<>();
    Consumer<List<TraceId>> lookUp =
        batch ->
            scans
                .apply(SpanFields.traces(batch))
                .rest()
                .forEach(page -> found.putIfAbsent(page.key(), page));
    reads.snapshot().sweepByWorker(Lists.partition(traces, BATCH), reads.budget(), () -> lookUp);
    List<ScannedPage> pages = new ArrayList<>(found.values());
    pages.sort(Comparator.comparingLong(page -> page.summary().minTimeUnixNanos()));
    visitor.accept(scans.apply(Candidates.NONE), pages);
  }
}

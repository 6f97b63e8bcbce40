package io.heliograph.tracestore.search;

import com.google.common.collect.Lists;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.CopiedPage;
import io.heliograph.tracestore.copy.NoCopySources;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the pages of many traces, at any time and in all their homes. Confined to the searching
 * thread.
 */
final class PagesOfTraces {

  /** The traces of one query of the index, or of one request to other shards. */
  private static final int BATCH = 2_048;

  /** A lookup of one trace in one partition costs about as much as probing this many rows. */
  private static final int ROWS_PER_LOOKUP = 500;

  private final TraceReads reads;
  private final List<TraceId> traceIds;

  PagesOfTraces(TraceReads reads, List<TraceId> traceIds) {
    this.reads = reads;
    this.traceIds = traceIds;
  }

  /**
   * Visits each page that may have spans of the traces.
   *
   * @param candidates other pages may be omitted
   * @param isWanted true for the traces, and possibly for others
   * @param visitor receives a page and the traces to read from it; called concurrently
   */
  void visit(
      Candidates candidates,
      Set<PageKey> skipped,
      Predicate<TraceId> isWanted,
      BiConsumer<ScannedPage, Predicate<TraceId>> visitor) {
    if (traceIds.isEmpty()) {
      return;
    }
    PageScan scan = scan(candidates);
    List<ScannedPage> pages = isProbingCheaper() ? scan.rest() : lookUp(candidates);
    pages.removeIf(page -> skipped.contains(page.key()));
    reads.snapshot().sweep(scan.again(pages), page -> visitor.accept(page, isWanted));
    if (!(reads.sources() instanceof NoCopySources)) {
      for (List<TraceId> batch : Lists.partition(traceIds, BATCH)) {
        // A copied page may also have the traces of other batches.
        Set<TraceId> wanted = Set.copyOf(batch);
        for (CopiedPage page : reads.copy(wanted)) {
          scan.read(() -> visitor.accept(page, wanted::contains));
        }
      }
    }
  }

  private PageScan scan(Candidates candidates) {
    return reads.snapshot().scanTraces(candidates, TimeRange.ALL, reads.budget());
  }

  /** Whether to read the trace IDs of all pages. Never if that would download evicted ones. */
  private boolean isProbingCheaper() {
    SearchSnapshot snapshot = reads.snapshot();
    long lookups = (long) traceIds.size() * Math.max(1, snapshot.partitions().size());
    return snapshot.storageTotals().rows() <= ROWS_PER_LOOKUP * lookups
        && snapshot.partitions().stream().noneMatch(PartitionReader::isEvicted);
  }

  private List<ScannedPage> lookUp(Candidates candidates) {
    Map<PageKey, ScannedPage> found = new ConcurrentHashMap<>();
    Consumer<List<TraceId>> lookUp =
        batch -> {
          Candidates pages = Candidates.allOf(List.of(candidates, SpanFields.traces(batch)));
          scan(pages).rest().forEach(page -> found.putIfAbsent(page.key(), page));
        };
    reads.snapshot().sweepByWorker(Lists.partition(traceIds, BATCH), reads.budget(), () -> lookUp);
    List<ScannedPage> pages = new ArrayList<>(found.values());
    pages.sort(Comparator.comparingLong(page -> page.summary().minTimeUnixNanos()));
    return pages;
  }
}

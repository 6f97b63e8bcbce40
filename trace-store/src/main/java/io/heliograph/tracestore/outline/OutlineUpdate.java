package io.heliograph.tracestore.outline;

import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.TraceReads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Updates cached outlines to match a snapshot: drops the outlines of removed pages, and builds and
 * joins outlines for new pages. Confined to the searching thread.
 */
final class OutlineUpdate {

  /** Traces per join. Joins are batched because each one scans all earlier outlines. */
  private static final int JOIN_TRACES = 1 << 17;

  private record Outlined(ScannedPage page, PageOutline outline) {}

  private final TraceReads reads;
  private final Map<PageKey, PageOutline> kept;
  private final Reservation memory;
  private final Reservation joinMemory;

  /** The outlines of the snapshot's pages that are already joined with each other. */
  private final Map<PageKey, PageOutline> joined = new HashMap<>();

  private final List<PageOutline> joinedInOrder = new ArrayList<>();
  private final List<Outlined> added = new ArrayList<>();
  private final List<PageOutline> addedCopies = new ArrayList<>();
  private long addedTraces;

  /** Spans in all scanned pages. The fields below count only pages that have an outline. */
  private long totalSpans;

  private long spans;
  private long traces;
  private long sizeBytes;
  private long copiedBytes;

  private OutlineUpdate(TraceReads reads, Map<PageKey, PageOutline> kept) {
    this.reads = reads;
    this.kept = kept;
    this.memory = new Reservation(reads.budget());
    this.joinMemory = new Reservation(reads.budget());
  }

  /**
   * See {@link TenantOutlines#of}.
   *
   * @param kept the cached outlines; they remain joined with each other even if the update fails
   */
  static Map<PageKey, PageOutline> run(
      TraceReads reads,
      TimeRange range,
      Map<PageKey, PageOutline> kept,
      CopiedOutlines copied,
      long sourceRowsMax) {
    OutlineUpdate update = new OutlineUpdate(reads, kept);
    try {
      update.run(reads.scanAround(range), copied, sourceRowsMax);
      return update.joined;
    } catch (RuntimeException e) {
      update.memory.release();
      throw e;
    } finally {
      update.joinMemory.release();
    }
  }

  private void run(PageScan all, CopiedOutlines copied, long sourceRowsMax) {
    List<ScannedPage> unknown = reuseCached(all.rest());
    for (PageOutline outline : copied.keptFor(reads.sources())) {
      copiedBytes += outline.sizeBytes();
      joinedInOrder.add(outline);
    }
    reserve();
    try {
      copied.catchUp(reads.sources(), sourceRowsMax, this::addCopies);
      reads.evaluateAll(all.again(unknown), this::outline, this::add);
    } finally {
      join();
    }
  }

  /** Returns the pages that have no outline yet. */
  private List<ScannedPage> reuseCached(List<ScannedPage> pages) {
    List<ScannedPage> unknown = new ArrayList<>();
    for (ScannedPage page : pages) {
      totalSpans += page.summary().rowCount();
      PageOutline outline = kept.get(page.key());
      if (outline == null) {
        unknown.add(page);
      } else {
        count(page, outline);
        joined.put(page.key(), outline);
        joinedInOrder.add(outline);
      }
    }
    if (kept.size() > joined.size()) {
      kept.keySet().retainAll(joined.keySet());
    }
    return unknown;
  }

  /** Thread-safe. */
  private Optional<Outlined> outline(ScannedPage page) {
    return Optional.of(new Outlined(page, PageOutline.of(new SpanPage(page.open()))));
  }

  private void add(Outlined next) {
    count(next.page(), next.outline());
    reserve();
    addedTraces += next.outline().traceCount();
    joinMemory.growTo(FragmentJoin.TRACE_BYTES * addedTraces);
    added.add(next);
    if (addedTraces >= JOIN_TRACES) {
      join();
    }
  }

  private void addCopies(List<PageOutline> outlines) {
    addedCopies.addAll(outlines);
    for (PageOutline outline : outlines) {
      copiedBytes += outline.sizeBytes();
      addedTraces += outline.traceCount();
    }
    reserve();
    joinMemory.growTo(FragmentJoin.TRACE_BYTES * addedTraces);
    if (addedTraces >= JOIN_TRACES) {
      join();
    }
    reads.budget().checkTime();
  }

  private void count(ScannedPage page, PageOutline outline) {
    spans += page.summary().rowCount();
    traces += outline.traceCount();
    sizeBytes += outline.sizeBytes();
  }

  /** Reserves memory, extrapolating to all pages once enough traces are known, to fail early. */
  private void reserve() {
    memory.growTo(
        copiedBytes
            + (traces < JOIN_TRACES
                ? sizeBytes
                : (long) ((double) totalSpans / spans * sizeBytes)));
  }

  private void join() {
    List<PageOutline> outlines =
        Stream.concat(addedCopies.stream(), added.stream().map(Outlined::outline)).toList();
    FragmentJoin.join(outlines, joinedInOrder);
    joinedInOrder.addAll(outlines);
    for (Outlined page : added) {
      PageKey key = page.page().key();
      joined.put(key, page.outline());
      if (key instanceof PageKey.Written) {
        kept.put(key, page.outline());
      }
    }
    added.clear();
    addedCopies.clear();
    addedTraces = 0;
  }
}

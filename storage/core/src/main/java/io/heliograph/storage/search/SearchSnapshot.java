package io.heliograph.storage.search;

import io.heliograph.storage.LogEnds;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.Tally;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.summary.TermProbe;
import io.heliograph.storage.view.Holdings;
import io.heliograph.storage.view.ShardView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Everything of one tenant that was searchable at one moment: sealed partitions, the committed
 * index of the live one, pages cut since, and rows that are in no page yet. It doesn't change, and
 * nothing of it is deleted until it is closed. Thread-safe, but each scan is confined to a thread.
 */
public final class SearchSnapshot implements AutoCloseable {

  private final LogEnds applied;
  private final MissingParts missing;
  private final Function<TimeRange, List<String>> missingFrames;
  private final Set<String> gapsOfScans = new CopyOnWriteArraySet<>();
  private final Set<String> gapsOfSubject = new CopyOnWriteArraySet<>();
  private volatile boolean hasSubject;
  private final List<ShardView> views;
  private final int pagesAtOnce;
  private final ColumnCache cache;
  private final Queue<PagesAhead<?>> evaluated = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * @param missing warnings for every answer
   * @param missingFrames warnings for answers about a range; asked by any thread
   * @param views retained by the caller; released by {@link #close()}
   * @param pagesAtOnce most pages that a search evaluates at once
   */
  public SearchSnapshot(
      LogEnds applied,
      List<String> missing,
      Function<TimeRange, List<String>> missingFrames,
      List<ShardView> views,
      int pagesAtOnce,
      ColumnCache cache) {
    this.applied = applied;
    this.missing = new MissingParts(missing);
    this.missingFrames = missingFrames;
    this.views = List.copyOf(views);
    this.pagesAtOnce = pagesAtOnce;
    this.cache = cache;
  }

  /**
   * The tenant's frames whose rows are all here. There may be rows of later frames; a caller that
   * pages pins these ends and leaves such rows out.
   */
  public LogEnds applied() {
    return applied;
  }

  /**
   * The damaged parts, each with its file or directory, as far as scans have come upon it: an
   * answer is complete only if this is empty after all reading.
   */
  public List<String> missing() {
    return Stream.concat(
            missing.reasons().stream(), (hasSubject ? gapsOfSubject : gapsOfScans).stream())
        .distinct()
        .toList();
  }

  /**
   * Names a time range that the read is about. From then on {@link #missing} reports only the gaps
   * of the ingest log that overlap the named ranges, instead of those of every scanned range: a
   * look-up by ID scans all time, but a gap on another day takes nothing from its result.
   */
  public void limitGapsTo(TimeRange subject) {
    gapsOfSubject.addAll(missingFrames.apply(subject));
    hasSubject = true;
  }

  /** Whether a scan so far overlapped a gap of the ingest log. */
  public boolean hasScannedGaps() {
    return !gapsOfScans.isEmpty();
  }

  /** Why an object could not be read, if a scan has come upon one; it is among what is missing. */
  public Optional<CorruptFileException> unread() {
    return missing.unread();
  }

  /** Starts a walk over the pages that can hold a match. */
  public PageScan scan(
      Candidates candidates, TimeRange range, ScanOrder order, SearchBudget budget) {
    return scan(new CandidatePages(new TermProbe(candidates), range), range, order, budget);
  }

  /**
   * Starts a walk over those pages only whose rows can't be counted without being read, by a bound
   * of the range for example.
   *
   * @param tallies takes the tallies of all other rows in the range, in the course of the walk
   */
  public PageScan scanUntallied(TimeRange range, SearchBudget budget, Consumer<Tally> tallies) {
    PageChoice choice = new UntalliedPages(range, applied, tallies);
    return scan(choice, range, ScanOrder.OLDEST_FIRST, budget);
  }

  /**
   * Starts a walk over all pages, for a search of a range whose rows may have relatives anywhere.
   * Evicted partitions outside the range are left out unless they are small together, and {@link
   * #missing} says so.
   *
   * @param evictedBytesMax of those, up to which they are walked
   * @param what the answer is if they are left out, such as {@code ranked without the spans}
   */
  public PageScan scanAround(
      TimeRange range, long evictedBytesMax, String what, SearchBudget budget) {
    PageChoice around = new PagesAround(range);
    List<PartitionReader> far = new ArrayList<>();
    views.forEach(view -> view.forEachPartition(far::add));
    far.removeIf(partition -> !partition.isEvicted() || around.canChoose(partition));
    if (far.stream().mapToLong(PartitionReader::sizeBytes).sum() <= evictedBytesMax) {
      return scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget);
    }
    missing.addAll(List.of(what + " of evicted partitions outside the time range"));
    return scan(around, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget);
  }

  public PageScan scan(PageChoice choice, TimeRange range, ScanOrder order, SearchBudget budget) {
    gapsOfScans.addAll(missingFrames.apply(range));
    PageScan scan = new PageScan(choice, range, order, budget, cache, missing);
    for (ShardView view : views) {
      view.forEachPartition(scan::add);
      view.uncommitted()
          .ifPresent(pages -> pages.pages().forEach(page -> scan.add(pages.partition(), page)));
      view.live().forEach(rows -> scan.add(view.logPartition(), rows));
    }
    return scan;
  }

  /**
   * Evaluates the pages of a scan, several at once.
   *
   * @param evaluation empty if nothing of the page matters; called by several threads at once
   */
  public <T> PagesAhead<T> evaluate(PageScan scan, Function<ScannedPage, Optional<T>> evaluation) {
    PagesAhead<T> pages = new PagesAhead<>(scan, evaluation, pagesAtOnce);
    evaluated.add(pages);
    return pages;
  }

  /**
   * Shows every page of a scan, several at once and in no order; returns when that is done. What is
   * damaged is left out, and {@link #missing} says so.
   *
   * @param visitor called by several threads at once; after a failure of its own it sees no more
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
   */
  public void sweep(PageScan scan, Consumer<ScannedPage> visitor) {
    sweepByWorker(scan, () -> visitor);
  }

  /**
   * As {@link #sweep}, with a visitor of its own for each thread.
   *
   * @param visitors called once by each thread that gets a page
   */
  public void sweepByWorker(PageScan scan, Supplier<Consumer<ScannedPage>> visitors) {
    new PageSweep(scan, visitors).run(pagesAtOnce);
  }

  /** How many pages a search has before it, as the index says; none of them is opened. */
  public PageCounts count(Candidates candidates, TimeRange range, SearchBudget budget) {
    return new PageCounts(pages(Candidates.ALL, range, budget), pages(candidates, range, budget));
  }

  private int pages(Candidates candidates, TimeRange range, SearchBudget budget) {
    PageScan scan = scan(candidates, range, ScanOrder.OLDEST_FIRST, budget);
    int pages = 0;
    while (scan.next().isPresent()) {
      pages++;
    }
    return pages;
  }

  /** How much there is, without looking at any row. */
  public Holdings holdings() {
    return views.stream().map(ShardView::holdings).reduce(Holdings.NONE, Holdings::plus);
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      evaluated.forEach(PagesAhead::end);
      views.forEach(ShardView::release);
    }
  }
}

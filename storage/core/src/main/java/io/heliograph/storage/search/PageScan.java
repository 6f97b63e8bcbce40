package io.heliograph.storage.search;

import com.google.common.primitives.Longs;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.view.LiveSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the selected pages of a snapshot in time order, opening each partition's index only
 * when it is reached.
 *
 * <p>Pages overlap in time, so a page gives only a bound on its rows' times. A caller that has
 * {@code k} rows at or after some time can stop when the next page cannot have a newer one, and
 * passes that time to {@link #next(long)}. Confined to the searching thread.
 */
public final class PageScan {

  /** A partition or page still to visit. The next step is the one whose rows can sort first. */
  sealed interface Step permits WholePartition, NextEvicted, PageStep {
    long minTime();

    long maxTime();
  }

  private record WholePartition(PartitionReader partition, long minTime, long maxTime)
      implements Step {}

  /** The first of the evicted partitions, which have their own queue. */
  private record NextEvicted(long minTime, long maxTime) implements Step {}

  /** A single page: its times come from its summary. */
  sealed interface PageStep extends Step, ScannedPage
      permits WrittenPage, EvictedPage, LivePageStep, MaskedPage {
    /** The page without its mask. */
    default PageStep stored() {
      return this;
    }

    @Override
    default long minTime() {
      return summary().minTimeUnixNanos();
    }

    @Override
    default long maxTime() {
      return summary().maxTimeUnixNanos();
    }
  }

  private record LivePageStep(
      int logPartition, LiveSource rows, boolean isSampled, SearchBudget budget)
      implements PageStep {
    @Override
    public PageSummary summary() {
      return rows.summary();
    }

    @Override
    public PageKey key() {
      return new PageKey.Live(rows);
    }

    @Override
    public PageReader open() {
      budget.pageDecoded();
      return rows.page();
    }
  }

  private final PageSelector choice;
  private final RowMask mask;
  private final TimeRange range;
  private final ScanOrder order;
  final SearchBudget budget;
  private final ColumnCache cache;
  private Queue<Step> steps;
  final MissingParts missing;
  private Comparator<Step> first;
  private final EvictedPartitions evicted;
  private final UnfinishedPages unfinished = new UnfinishedPages();
  private ReadAhead readAhead;

  /** The latest time of what {@link #next} has taken from the queues, and not yet passed on. */
  private long takenUnixNanos = Long.MIN_VALUE;

  private long rows;

  /** The scan whose pages this one reorders when it starts. */
  private @Nullable PageScan unordered;

  /**
   * @param missing the snapshot's warnings, to which the scan adds
   */
  PageScan(
      PageSelector choice,
      RowMask mask,
      TimeRange range,
      ScanOrder order,
      SearchBudget budget,
      ColumnCache cache,
      MissingParts missing) {
    this.choice = choice;
    this.mask = mask;
    this.range = range;
    this.order = order;
    this.budget = budget;
    this.cache = cache;
    this.missing = missing;
    boolean isNewestFirst = order == ScanOrder.NEWEST_FIRST;
    Comparator<PageSummary> pageOrder =
        isNewestFirst
            ? Comparator.comparingLong(PageSummary::maxTimeUnixNanos).reversed()
            : Comparator.comparingLong(PageSummary::minTimeUnixNanos);
    this.first =
        isNewestFirst
            ? Comparator.comparingLong(Step::maxTime).reversed()
            : Comparator.comparingLong(Step::minTime);
    this.steps = new PriorityQueue<>(first);
    this.evicted = new EvictedPartitions(choice, order, budget, missing);
    this.readAhead =
        new ReadAhead(
            new PriorityQueue<>(Comparator.comparing(ReadAhead.Page::summary, pageOrder)));
  }

  private PageScan(PageScan all) {
    this.choice = all.choice;
    // The listed pages have their masks already.
    this.mask = RowMask.NONE;
    this.range = all.range;
    this.order = ScanOrder.SCATTERED;
    this.budget = all.budget;
    this.cache = all.cache;
    this.missing = all.missing;
    this.first = all.first;
    this.steps = new ArrayDeque<>();
    this.evicted = new EvictedPartitions(choice, order, budget, missing);
    this.readAhead = new ReadAhead(new ArrayDeque<>());
  }

  /**
   * Creates a scan that returns the given pages in list order, regardless of their times.
   *
   * @param pages pages that this scan returned
   */
  public PageScan again(List<ScannedPage> pages) {
    PageScan listed = new PageScan(this);
    listed.addAll(pages);
    return listed;
  }

  /**
   * Reorders a newest-first scan that has not started. It still finishes the newest step first, but
   * visits the pages that end in the same step oldest first. A reader that needs the earliest row
   * of each step then finds it in the step's first pages.
   *
   * @param stepOf maps a time to its step; never decreases with time
   */
  public void oldestFirstWithin(LongUnaryOperator stepOf) {
    first =
        Comparator.<Step>comparingLong(step -> ~stepOf.applyAsLong(step.maxTime()))
            .thenComparingLong(Step::minTime);
    Queue<Step> reordered = new PriorityQueue<>(first);
    reordered.addAll(steps);
    steps = reordered;
    Comparator<PageSummary> pageOrder =
        Comparator.<PageSummary>comparingLong(page -> ~stepOf.applyAsLong(page.maxTimeUnixNanos()))
            .thenComparingLong(PageSummary::minTimeUnixNanos);
    readAhead =
        new ReadAhead(
            new PriorityQueue<>(Comparator.comparing(ReadAhead.Page::summary, pageOrder)));
  }

  /**
   * The part that a {@linkplain SearchSnapshot#sweep sweep} of this scan finished before it was
   * stopped. Pages, partitions and lanes overlap in time, so the part begins after the latest row
   * of all that is unfinished.
   */
  public Truncation truncation() {
    if (unordered != null) {
      return Truncation.NOTHING_COVERED;
    }
    long queued = steps.stream().mapToLong(Step::maxTime).max().orElse(Long.MIN_VALUE);
    return Truncation.after(
        Longs.max(queued, evicted.latestUnixNanos(), takenUnixNanos, unfinished.latestUnixNanos()));
  }

  /** The next page of a sweep. It counts as unread until {@link #finish} is called. */
  Optional<ScannedPage> begin() {
    Optional<ScannedPage> page = next();
    page.ifPresent(unfinished::add);
    return page;
  }

  /** Thread-safe. */
  void finish(ScannedPage page) {
    unfinished.remove(page);
  }

  /** Creates a scan that returns this one's pages in the order of {@link PageSampler}. */
  PageScan scattered() {
    PageScan sample = new PageScan(this);
    sample.unordered = this;
    return sample;
  }

  void addAll(Collection<ScannedPage> pages) {
    for (ScannedPage page : pages) {
      if (((PageStep) page).stored() instanceof EvictedPage remote) {
        remote.lineUp(readAhead);
      }
      add((PageStep) page);
    }
  }

  void add(PartitionReader partition) {
    PartitionState state = partition.state();
    if (state.rows() > 0 && range.meets(state.minTimeUnixNanos(), state.maxTimeUnixNanos())) {
      if (partition.isEvicted()) {
        evicted.add(partition);
      } else {
        steps.add(
            new WholePartition(partition, state.minTimeUnixNanos(), state.maxTimeUnixNanos()));
      }
    }
  }

  void add(PartitionReader partition, UncommittedPage page) {
    if (meets(page.summary()) && choice.choose(partition, page)) {
      budget.candidatePages(1);
      add(
          new WrittenPage(
              partition,
              page.address(),
              _ -> page.tally(),
              (_, wanted) -> page.canMatch(wanted),
              budget,
              cache));
    }
  }

  void add(int logPartition, LiveSource rows) {
    if (meets(rows.summary()) && choice.choose(rows)) {
      budget.candidatePages(1);
      add(new LivePageStep(logPartition, rows, /* isSampled= */ false, budget));
    }
  }

  void addSampled(LiveSource page) {
    if (meets(page.summary())) {
      budget.candidatePages(1);
      add(new LivePageStep(0, page, /* isSampled= */ true, budget));
    }
  }

  private void add(PageStep page) {
    rows += page.summary().rowCount();
    steps.add(mask.hidesNothing() ? page : new MaskedPage(page, mask));
  }

  /** The rows in the pages found so far. For a scattered scan that has started, in all pages. */
  long rows() {
    return rows;
  }

  private boolean meets(PageSummary summary) {
    return range.meets(summary.minTimeUnixNanos(), summary.maxTimeUnixNanos());
  }

  /** The next page, without a time bound. */
  public Optional<ScannedPage> next() {
    return next(widestBound());
  }

  /** All remaining pages, unopened. */
  public List<ScannedPage> rest() {
    List<ScannedPage> pages = new ArrayList<>();
    for (Optional<ScannedPage> next = next(); next.isPresent(); next = next()) {
      pages.add(next.get());
    }
    return pages;
  }

  /** The bound that all pages are within. */
  long widestBound() {
    return order == ScanOrder.NEWEST_FIRST ? Long.MIN_VALUE : Long.MAX_VALUE;
  }

  /**
   * The next page that can have a row at or beyond a bound: newest first, at or after it; oldest
   * first, at or before it. Empty if there is none; a later call with a wider bound continues the
   * scan.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the search timed out
   */
  public Optional<ScannedPage> next(long boundUnixNanos) {
    budget.checkTime();
    if (unordered != null) {
      addAll(PageSampler.order(unordered.rest()));
      unordered = null;
    }
    for (Step step = peek(); step != null && isWithin(step, boundUnixNanos); step = peek()) {
      takenUnixNanos = Math.max(step.maxTime(), evicted.latestUnixNanos());
      switch (step) {
        case NextEvicted _ -> {
          budget.checkTime();
          openEvicted();
        }
        case WholePartition whole -> {
          steps.remove();
          open(whole.partition(), () -> choice.pages(whole.partition()));
        }
        case PageStep page -> {
          steps.remove();
          markReturned(page);
          takenUnixNanos = Long.MIN_VALUE;
          return Optional.of(page);
        }
      }
      takenUnixNanos = Long.MIN_VALUE;
    }
    return Optional.empty();
  }

  private @Nullable Step peek() {
    Step next = steps.peek();
    if (evicted.isEmpty()) {
      return next;
    }
    Step remote = new NextEvicted(evicted.minTime(), evicted.maxTime());
    return next == null || first.compare(remote, next) <= 0 ? remote : next;
  }

  private void markReturned(PageStep page) {
    if (page.stored() instanceof EvictedPage remote) {
      remote.given();
      // Open the next partition early, so that the network is not idle between partitions.
      if (readAhead.wantsMore() && evicted.isNextAvailable()) {
        openEvicted();
      }
    }
  }

  /** Runs a subtask in parallel with the searching thread. */
  void fork(Runnable part) {
    budget.fork(part);
  }

  /**
   * Runs an action that reads a page. If the page is corrupt, the rest of it is skipped and
   * reported by {@link SearchSnapshot#missing}.
   */
  public void read(Runnable reader) {
    try {
      reader.run();
    } catch (CorruptFileException e) {
      skip(e);
    }
  }

  /** Records a skipped corrupt page for {@link SearchSnapshot#missing}. */
  public void skip(CorruptFileException reason) {
    missing.add(reason);
  }

  private boolean isWithin(Step step, long bound) {
    return isWithin(step.minTime(), step.maxTime(), bound);
  }

  /** Whether a page can have a row at or beyond a bound. */
  boolean isWithin(ScannedPage page, long bound) {
    PageSummary summary = page.summary();
    return isWithin(summary.minTimeUnixNanos(), summary.maxTimeUnixNanos(), bound);
  }

  private boolean isWithin(long minTime, long maxTime, long bound) {
    return switch (order) {
      case NEWEST_FIRST -> maxTime >= bound;
      case OLDEST_FIRST -> minTime <= bound;
      case SCATTERED -> true;
    };
  }

  private void openEvicted() {
    evicted.next().ifPresent(next -> open(next.partition(), () -> next.await()));
  }

  private void open(PartitionReader partition, Supplier<List<PageAddress>> chosen) {
    budget.partition();
    List<PageAddress> pages;
    try {
      pages = chosen.get();
    } catch (CorruptFileException e) {
      skip(e);
      return;
    }
    budget.candidatePages(pages.size());
    Function<PageAddress, RowCounts> tallies = partition.pageTallies();
    PartitionLookups lookups = new PartitionLookups(partition, range);
    for (PageAddress page : pages) {
      add(
          partition.isEvicted()
              ? new EvictedPage(partition, page, budget, readAhead)
              : new WrittenPage(partition, page, tallies, lookups::canMatch, budget, cache));
    }
  }
}

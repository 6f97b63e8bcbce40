package io.heliograph.tracestore.search;

import com.google.common.annotations.VisibleForTesting;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.CopiedPage;
import io.heliograph.tracestore.copy.NoCopySources;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.SpanExtract;
import io.heliograph.tracestore.extract.SpanIdSet;
import io.heliograph.tracestore.extract.TraceGroups;
import io.heliograph.tracestore.extract.TraceMarks;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Executes a {@link JoinScan} as a hash join on columns. Confined to the searching thread; the
 * reading, gathering and aggregating run on all workers.
 *
 * <ol>
 *   <li>The needed spans of the range's pages are extracted, newest first, until the memory of one
 *       part is full. Their traces make the hash table.
 *   <li>The other pages that have those traces are probed: older ones, newer ones, those outside
 *       the range, and those of other shards; see {@link PagesOfTraces}. An earlier part or a lower
 *       shard in which a trace also matches has claimed it, so each trace is emitted once.
 *   <li>A join of pairs probes the pages again for the {@link Relatives} of those spans.
 *   <li>Traces that turn out to need all their spans are fetched again with them.
 * </ol>
 *
 * <p>If the other spans of some traces exceed the memory, each half of the traces is joined on its
 * own. Traces in which spans share an ID are left to {@link WholeTraces}.
 */
public final class TraceJoin {

  /** The memory of the pages of one part, unless an eighth of the query's limit is less. */
  private static final long PART_BYTES_MAX = 256L << 20;

  private static final int PARTS_PER_LIMIT = 8;

  /** The memory of a part with its other spans, as a multiple of that of its own pages. */
  private static final int GROWTH_MAX = 3;

  /** The share of the remaining budget after which a part takes no more pages. */
  private static final double PART_SHARE = 0.3;

  /** The pages that are listed ahead. The workers wait for each other after that many. */
  private static final int PAGES_LISTED = 256;

  private static final TimeRange NO_TIMES = new TimeRange(0, 0);

  private final TraceReads reads;
  private final JoinScan scan;
  private final Optional<Relatives> relatives;
  private final Aggregation<JoinedSpans, ?> aggregation;

  private final SpanExtractor extractor;
  private final CountedSpans counted;
  private long partBytes;
  private final AtomicLong reservedBytes = new AtomicLong();

  private final PageScan pages;

  /** The pages that are listed and in no part yet, newest first. */
  private final List<ScannedPage> unread = new ArrayList<>();

  /** The pages of the finished parts. */
  private final Set<PageKey> earlier = new HashSet<>();

  /** The times that only the pages of finished parts have. */
  private Truncation joined = Truncation.NOTHING_COVERED;

  /**
   * @param rows for the scan's filter and range
   */
  TraceJoin(
      TraceReads reads,
      JoinScan scan,
      MatchedRows rows,
      CountedSpans counted,
      Aggregation<JoinedSpans, ?> aggregation) {
    this.reads = reads;
    this.relatives = Relatives.of(scan);
    this.scan = relatives.map(plan -> plan.ofAnchors(scan)).orElse(scan);
    this.counted = counted;
    this.aggregation = aggregation;

    this.pages = rows.scan(ScanOrder.NEWEST_FIRST);
    this.extractor = new SpanExtractor(reads, this.scan, rows, counted);
    this.partBytes =
        Math.clamp(reads.budget().limits().memoryBytes() / PARTS_PER_LIMIT, 1, PART_BYTES_MAX);
  }

  /**
   * Adds each trace once to an accumulator of the aggregation.
   *
   * @throws IllegalArgumentException if a filter is malformed
   */
  public static ReadOutcome aggregate(
      TraceReads reads, JoinScan scan, Aggregation<JoinedSpans, ?> aggregation) {
    return aggregate(reads, scan, aggregation, PART_BYTES_MAX);
  }

  /** As {@link #aggregate(TraceReads, JoinScan, Aggregation)}, with smaller parts. */
  @VisibleForTesting
  public static ReadOutcome aggregate(
      TraceReads reads, JoinScan scan, Aggregation<JoinedSpans, ?> aggregation, long partBytes) {
    TraceJoin join =
        new TraceJoin(reads, scan, scan.rows(reads), CountedSpans.IN_RANGE, aggregation);
    join.partBytes = Math.min(join.partBytes, partBytes);
    reads.run(join::run);
    // A shard that leaves traces to other shards cannot know whether they reached them.
    boolean hasOnlyOwnTraces = reads.sources() instanceof NoCopySources;
    return reads
        .outcome()
        .covering(() -> hasOnlyOwnTraces ? join.joined : Truncation.NOTHING_COVERED);
  }

  void run() {
    while (joinPart(partBytes, Long.MIN_VALUE)) {}
  }

  /**
   * Joins the traces of the newest pages that are left.
   *
   * @param bytesMax the memory of those pages' spans, if that is less than usual
   * @return false, without joining, if no span that is left starts at or after the bound
   */
  boolean joinPart(long bytesMax, long boundUnixNanos) {
    if (!listMore(1) || unread.getFirst().summary().maxTimeUnixNanos() < boundUnixNanos) {
      return false;
    }
    joined = Truncation.after(unread.getFirst().summary().maxTimeUnixNanos());
    Set<PageKey> part = ConcurrentHashMap.newKeySet();
    try {
      List<TraceId> rest = joinNeeded(readPart(Math.min(bytesMax, partBytes), part), part);
      release();
      var _ = join(rest, true);
    } finally {
      release();
    }
    earlier.addAll(part);
    return true;
  }

  /** Lists pages until some number are unread. Returns false if none is. */
  private boolean listMore(int count) {
    while (unread.size() < count) {
      Optional<ScannedPage> next = pages.next();
      if (next.isEmpty()) {
        break;
      }
      next.filter(page -> counted.canBeIn(page.summary())).ifPresent(unread::add);
    }
    return !unread.isEmpty();
  }

  /**
   * The times whose pages are all in the current part, and need no search for fragments. They are
   * known for the first part of a join that omits no page of its range.
   */
  private TimeRange timesOfPart() {
    if (!earlier.isEmpty()
        || !scan.filter().equals(Filter.ALL)
        || !counted.equals(CountedSpans.IN_RANGE)) {
      return NO_TIMES;
    }
    long last = listMore(1) ? unread.getFirst().summary().maxTimeUnixNanos() : Long.MIN_VALUE;
    long end = scan.range().endUnixNanos();
    return last < end
        ? new TimeRange(Math.max(last + 1, scan.range().startUnixNanos()), end)
        : NO_TIMES;
  }

  /**
   * Extracts pages, and adds them to the part, until its memory is full. A part also ends when it
   * has used a share of the remaining budget, so that a query that reaches a limit has finished
   * most of the parts that it has read.
   */
  private TraceGroups readPart(long bytesMax, Set<PageKey> part) {
    double used = reads.budget().usedShare();
    double usedMax = used + (1 - used) * PART_SHARE;
    BooleanSupplier hasRoom =
        () ->
            part.isEmpty()
                || (reservedBytes.get() < bytesMax && reads.budget().usedShare() <= usedMax);
    Queue<SpanExtract> extracts = new ConcurrentLinkedQueue<>();
    while (hasRoom.getAsBoolean() && listMore(PAGES_LISTED)) {
      reads
          .snapshot()
          .sweep(
              pages.again(unread),
              page -> {
                if (hasRoom.getAsBoolean()) {
                  part.add(page.key());
                  extractor.selecting(page).ifPresent(one -> hold(one, extracts, Long.MAX_VALUE));
                }
              });
      unread.removeIf(page -> part.contains(page.key()));
    }
    return TraceGroups.of(List.copyOf(extracts));
  }

  /** Emits the traces of a part, except for those that need all their spans, which it returns. */
  private List<TraceId> joinNeeded(TraceGroups groups, Set<PageKey> part) {
    List<TraceId> selected = groups.ids(groups.where(TraceMarks::isOwned));
    if (!extractor.selectsFirst() && tryFetch(groups, selected, false, part)) {
      return emit(groups, false);
    }
    release();
    return join(List.copyOf(selected), scan.needed().isAll());
  }

  /**
   * Emits traces whose spans are read from all pages.
   *
   * @param isWhole whether to read all spans instead of the needed ones
   * @return the traces that were not emitted, because they need all their spans
   */
  private List<TraceId> join(List<TraceId> traceIds, boolean isWhole) {
    if (traceIds.isEmpty()) {
      return traceIds;
    }
    return tryJoin(traceIds, isWhole).orElseGet(() -> joinHalves(traceIds, isWhole));
  }

  /** Empty if there is not enough memory. */
  private Optional<List<TraceId>> tryJoin(List<TraceId> traceIds, boolean isWhole) {
    TraceGroups groups = TraceGroups.ofSelected(traceIds);
    Optional<List<TraceId>> rest =
        tryFetch(groups, traceIds, isWhole, Set.of())
            ? Optional.of(emit(groups, isWhole))
            : Optional.empty();
    release();
    return rest;
  }

  private List<TraceId> joinHalves(List<TraceId> traceIds, boolean isWhole) {
    List<TraceId> rest = new ArrayList<>();
    if (traceIds.size() == 1) {
      reads.omitted(traceIds.getFirst());
    } else {
      rest.addAll(join(traceIds.subList(0, traceIds.size() / 2), isWhole));
      rest.addAll(join(traceIds.subList(traceIds.size() / 2, traceIds.size()), isWhole));
    }
    return rest;
  }

  /**
   * Adds the spans of traces to their groups. Returns false if there is not enough memory.
   *
   * @param skipped the pages whose spans the groups already have
   */
  private boolean tryFetch(
      TraceGroups groups, List<TraceId> traceIds, boolean isWhole, Set<PageKey> skipped) {
    Candidates needed = extractor.candidates(isWhole);
    PagesOfTraces pages =
        new PagesOfTraces(
            reads,
            traceIds,
            scan.range(),
            relatives.isPresent() ? Candidates.ALL : needed,
            skipped.isEmpty() ? NO_TIMES : timesOfPart());
    Fetch fetch =
        new Fetch(groups, pages, traceIds.size() == 1 ? Long.MAX_VALUE : GROWTH_MAX * partBytes);
    try {
      fetch.add(
          page -> !skipped.contains(page.key()) && (relatives.isEmpty() || page.canMatch(needed)),
          (page, isWanted) ->
              extractor.completing(
                  page, reads.roots().open(page), isWanted, isWhole, isClaiming(page)));
      relatives.ifPresent(fetch::addRelatives);
      return true;
    } catch (CapacityExceededException e) {
      return false;
    }
  }

  /** Adds spans of the pages of some traces to their groups. */
  private final class Fetch {

    private final TraceGroups groups;
    private final PagesOfTraces pages;
    private final long bytesMax;

    Fetch(TraceGroups groups, PagesOfTraces pages, long bytesMax) {
      this.groups = groups;
      this.pages = pages;
      this.bytesMax = bytesMax;
    }

    void add(
        Predicate<ScannedPage> isRead,
        BiFunction<ScannedPage, TraceRows.Test, Optional<SpanExtract>> extraction) {
      Queue<SpanExtract> extracts = new ConcurrentLinkedQueue<>();
      pages.visit(
          isRead,
          groups::contains,
          (page, isWanted) ->
              extraction.apply(page, isWanted).ifPresent(one -> hold(one, extracts, bytesMax)));
      groups.add(List.copyOf(extracts));
    }

    void addRelatives(Relatives plan) {
      Optional<SpanExtractor.Children> children = plan.children().map(this::addChildren);
      SpanIdSet ids = spanIds(children.isEmpty());
      add(_ -> true, (page, isWanted) -> extractor.withIds(page, isWanted, ids, children));
    }

    private SpanExtractor.Children addChildren(Filter filter) {
      var children = new SpanExtractor.Children(SpanExtractor.compile(filter), spanIds(false));
      Candidates candidates = SpanExtractor.candidates(filter);
      add(
          page -> page.canMatch(candidates),
          (page, isWanted) -> extractor.children(page, isWanted, children));
      return children;
    }

    private SpanIdSet spanIds(boolean withParents) {
      hold((withParents ? 2L : 1L) * SpanIdSet.ID_BYTES * groups.spanCount(), bytesMax);
      return groups.spanIds(withParents);
    }
  }

  private boolean isClaiming(ScannedPage page) {
    return page instanceof CopiedPage copied
        ? copied.isOfLowerShard() && !counted.isOwnSpansOnly()
        : earlier.contains(page.key());
  }

  private void hold(SpanExtract extract, Queue<SpanExtract> extracts, long bytesMax) {
    hold(extract.sizeBytes(), bytesMax);
    extracts.add(extract);
  }

  private void hold(long bytes, long bytesMax) {
    reads.reserve(bytes);
    if (reservedBytes.addAndGet(bytes) > bytesMax) {
      throw new CapacityExceededException("the spans of a join exceed its share of the memory");
    }
  }

  private void release() {
    reads.budget().release(reservedBytes.getAndSet(0));
  }

  /** Emits the owned traces, except for those that need more spans, which it returns. */
  private List<TraceId> emit(TraceGroups groups, boolean isWhole) {
    IntPredicate lacksSpans = marks -> !isWhole && TraceMarks.needsAllSpans(marks);
    int[] complete = groups.where(marks -> TraceMarks.isOwned(marks) && !lacksSpans.test(marks));
    aggregation.run(
        reads.snapshot(),
        groups.tables(complete),
        reads.budget(),
        (traces, sink) -> extractor.emit(groups.join(traces), sink));
    return List.copyOf(
        groups.ids(groups.where(marks -> TraceMarks.isOwned(marks) && lacksSpans.test(marks))));
  }
}

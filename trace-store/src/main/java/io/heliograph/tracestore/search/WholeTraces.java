package io.heliograph.tracestore.search;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.CopiedPage;
import io.heliograph.tracestore.outline.LocalTraces;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.page.SpanPageBuilder;
import io.heliograph.tracestore.page.SpanPageCopy;
import io.heliograph.tracestore.page.SpanParts;
import io.heliograph.tracestore.read.DuplicateSpans;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Emits traces with all their spans. Those that lie in one page are emitted in place. The others
 * are copied into temporary pages. Confined to one thread.
 */
final class WholeTraces {

  /** Maximum spans per temporary page, unless a single trace has more. */
  private static final int SPANS_PER_PAGE = 16_384;

  /** Maximum factor by which growing columns overallocate. */
  private static final int GROWTH = 2;

  /** Consecutive spans of a trace in one page. */
  record Fragment(ScannedPage scanned, SpanPage page, RowSet visible, int trace) {

    boolean isCopied() {
      return scanned instanceof CopiedPage;
    }

    RowRange rows() {
      return page.traces().rows(trace);
    }
  }

  private final TraceReads reads;
  private final MatchedRows rows;
  private final SpanParts parts;

  /** Memory for the current temporary page. */
  private final Reservation memory;

  /**
   * @param rows supplies span visibility and the time range; its filter is not applied
   * @param parts the parts of spans that temporary pages must have
   */
  WholeTraces(TraceReads reads, MatchedRows rows, SpanParts parts) {
    this.parts = parts;

    this.reads = reads;
    this.rows = rows;
    this.memory = new Reservation(reads.budget());
  }

  /**
   * Emits the given traces. A multi-page trace that exceeds the memory limit is omitted with a
   * warning.
   *
   * @param isOwnSpansOnly see {@link SplitTraces#isOwnSpansOnly()}
   * @param sink must not retain the spans after it returns
   */
  void show(Collection<TraceId> traceIds, boolean isOwnSpansOnly, Consumer<SpanRows> sink) {

    Map<SpanPage, RowSet> inPlace = new LinkedHashMap<>();
    Map<TraceId, List<Fragment>> split =
        find(Set.copyOf(traceIds), page -> new SpanPage(page.openMasked()));
    removeUnsplit(
        split,
        only ->
            addDistinct(
                only, inPlace.computeIfAbsent(only.page(), page -> RowSet.none(page.rowCount()))));
    inPlace.forEach((page, visible) -> sink.accept(rows(page, visible, TimeRange.ALL)));
    emitSplit(split, isOwnSpansOnly, sink);
  }

  /**
   * Emits the traces that have a match in a scanned page.
   *
   * @param required if present, a trace also needs one of these spans, in any of its pages
   */
  void show(
      MatchedRows.MatchedPage matched,
      Optional<RequiredSpans> required,
      LocalTraces local,
      SplitTraces seen,
      Consumer<SpanRows> sink) {
    SpanPage page = matched.page();
    RowSet inPlace = RowSet.none(page.rowCount());
    Set<TraceId> unknown = new HashSet<>();
    IntPredicate isLocal = local.in(matched.scanned());
    boolean lacksDuplicates = local.lacksDuplicates(matched.scanned(), page);
    Predicate<Fragment> qualifies =
        part ->
            required.isEmpty() || required.get().hasOne(part.scanned(), part.page(), part.trace());
    matched.forEachTrace(trace -> {
      Fragment own = new Fragment(matched.scanned(), page, matched.visible(), trace);
      if (isLocal.test(trace) && !qualifies.test(own)) {
        return;
      }
      if (lacksDuplicates && isLocal.test(trace)) {
        RowRange range = own.rows();
        inPlace.add(range.from(), range.to());
      } else if (isLocal.test(trace)) {
        addDistinct(own, inPlace);
      } else {
        unknown.add(matched.traceId(trace));
      }
    });
    inPlace.and(matched.visible());
    unknown.removeIf(seen.traceIds()::contains);
    Set<TraceId> matchedInLowerShards = new HashSet<>();
    Map<TraceId, List<Fragment>> split =
        find(
            unknown,
            other -> {
              if (!seen.isOwnSpansOnly()) {
                addMatchesOfLowerShard(other, matchedInLowerShards);
              }
              return other.key().equals(matched.scanned().key())
                  ? page
                  : new SpanPage(other.openMasked());
            });
    split.values().removeIf(fragments -> fragments.stream().noneMatch(qualifies));
    removeUnsplit(
        split,
        only -> {
          // The fragment is in another page only if a corrupt index omitted this page.
          if (only.page().equals(page)) {
            addDistinct(only, inPlace);
          }
        });
    split.keySet().removeIf(traceId -> !seen.traceIds().add(traceId));
    matchedInLowerShards.forEach(split::remove);
    if (!inPlace.isEmpty()) {
      sink.accept(rows(page, inPlace, TimeRange.of(matched.scanned().summary())));
    }
    emitSplit(split, seen.isOwnSpansOnly(), sink);
  }

  private void addMatchesOfLowerShard(ScannedPage page, Set<TraceId> traceIds) {
    if (page instanceof CopiedPage copied && copied.isOfLowerShard()) {
      rows.evaluate(page)
          .ifPresent(
              matched -> matched.forEachTrace(trace -> traceIds.add(matched.traceId(trace))));
    }
  }

  /** Moves the traces that have one fragment from the map to a visitor. */
  private static void removeUnsplit(
      Map<TraceId, List<Fragment>> traces, Consumer<Fragment> visitor) {
    traces.values().stream()
        .filter(fragments -> fragments.size() == 1)
        .forEach(fragments -> visitor.accept(fragments.getFirst()));
    traces.values().removeIf(fragments -> fragments.size() == 1);
  }

  /** Adds the visible rows of a trace that has one fragment, without duplicates. */
  private static void addDistinct(Fragment only, RowSet target) {
    if (only.page().hasSharedSpanId(only.trace())) {
      target.or(distinct(only.page().traces().id(only.trace()), List.of(only)).getFirst());
    } else {
      RowRange range = only.rows();
      for (int row = range.from(); row < range.to(); row++) {
        if (only.visible().contains(row)) {
          target.add(row);
        }
      }
    }
  }

  private SpanRows rows(SpanPage page, RowSet visible, TimeRange starts) {
    TimeRange range = rows.range();
    if (range.contains(starts.startUnixNanos()) && range.contains(starts.lastUnixNanos())) {
      return new SpanRows(page, visible, visible, true, starts);
    }
    LongColumn times = page.starts();
    return new SpanRows(
        page, visible, visible.where(row -> range.contains(times.at(row))), true, starts);
  }

  private Map<TraceId, List<Fragment>> find(
      Set<TraceId> wanted, Function<ScannedPage, SpanPage> open) {
    Map<TraceId, List<Fragment>> found = new LinkedHashMap<>();
    if (!wanted.isEmpty()) {
      reads.forEachPageOf(
          wanted, TimeRange.ALL, scanned -> include(scanned, open.apply(scanned), wanted, found));
    }
    return found;
  }

  private void include(
      ScannedPage scanned, SpanPage page, Set<TraceId> wanted, Map<TraceId, List<Fragment>> found) {
    RowSet visible = rows.visible(scanned, page);
    for (int trace = 0; trace < page.traces().count(); trace++) {
      TraceId traceId = page.traces().id(trace);
      if (wanted.contains(traceId)) {
        Fragment fragment = new Fragment(scanned, page, visible, trace);
        int first = visible.next(fragment.rows().from());
        if (first >= 0 && first < fragment.rows().to()) {
          found.computeIfAbsent(traceId, ignored -> new ArrayList<>(1)).add(fragment);
        }
      }
    }
  }

  /** Returns the visible spans of each fragment, without duplicates. */
  private static List<RowSet> distinct(TraceId traceId, List<Fragment> fragments) {
    DuplicateSpans repeated = new DuplicateSpans(traceId);
    expectRepeated(fragments, repeated);
    return fragments.stream()
        .map(fragment -> {
          DuplicateSpans.Filter isNew = repeated.in(fragment.page());
          RowSet kept = RowSet.none(fragment.page().rowCount());
          for (int row = fragment.rows().from(); row < fragment.rows().to(); row++) {
            if (fragment.visible().contains(row) && isNew.isNew(row)) {
              kept.add(row);
            }
          }
          return kept;
        })
        .toList();
  }

  private static void expectRepeated(List<Fragment> fragments, DuplicateSpans repeated) {
    long[] spanIds = new long[fragments.stream().mapToInt(part -> part.rows().size()).sum()];
    int count = 0;
    for (Fragment fragment : fragments) {
      fragment.page().readSpanIds(fragment.rows(), spanIds, count);
      count += fragment.rows().size();
    }
    Arrays.sort(spanIds);
    for (int i = 1; i < count; i++) {
      if (spanIds[i] == spanIds[i - 1]) {
        repeated.expect(spanIds[i]);
      }
    }
  }

  private void emitSplit(
      Map<TraceId, List<Fragment>> traces, boolean isOwnSpansOnly, Consumer<SpanRows> sink) {
    Predicate<List<TraceId>> show =
        traceIds -> tryEmitTogether(traceIds, traces, isOwnSpansOnly, sink);
    List<TraceId> group = new ArrayList<>();
    int groupSpans = 0;
    for (Map.Entry<TraceId, List<Fragment>> trace : traces.entrySet()) {
      int spans = trace.getValue().stream().mapToInt(fragment -> fragment.rows().size()).sum();
      if (!group.isEmpty() && groupSpans + spans > SPANS_PER_PAGE) {
        reads.readTogether(group, show);
        group.clear();
        groupSpans = 0;
      }
      group.add(trace.getKey());
      groupSpans += spans;
    }
    if (!group.isEmpty()) {
      reads.readTogether(group, show);
    }
  }

  /** Emits the traces in one temporary page. Returns false if there is not enough memory. */
  private boolean tryEmitTogether(
      List<TraceId> traceIds,
      Map<TraceId, List<Fragment>> traces,
      boolean isOwnSpansOnly,
      Consumer<SpanRows> sink) {
    try {
      Optional<SpanRows> page = copyToTemporaryPage(traceIds, traces, isOwnSpansOnly);
      page.filter(spans -> !spans.visible().isEmpty()).ifPresent(sink);
      return page.isPresent();
    } finally {
      memory.release();
    }
  }

  /** Copies traces into a temporary page; empty if there is not enough memory. */
  private Optional<SpanRows> copyToTemporaryPage(
      List<TraceId> traceIds, Map<TraceId, List<Fragment>> traces, boolean isOwnSpansOnly) {
    try (SpanPageBuilder builder = new SpanPageBuilder(PageOptions.LIVE)) {
      Map<SpanPage, SpanPageCopy> copies = new HashMap<>();
      BitSet uncounted = new BitSet();

      for (TraceId traceId : traceIds) {
        List<Fragment> fragments = requireNonNull(traces.get(traceId), "fragments");
        List<RowSet> kept = distinct(traceId, fragments);

        int traceStart = builder.rowCount();
        for (int i = 0; i < fragments.size(); i++) {
          if (kept.get(i).isEmpty()) {
            continue;
          }
          Fragment fragment = fragments.get(i);
          int first = builder.rowCount();
          copies
              .computeIfAbsent(fragment.page(), page -> new SpanPageCopy(page, builder, parts))
              .add(traceId, fragment.rows(), kept.get(i));
          uncounted.set(first, builder.rowCount(), isOwnSpansOnly && fragment.isCopied());
          memory.growTo(GROWTH * builder.sizeBytes());
          reads.budget().checkTime();
        }
        if (builder.rowCount() > traceStart) {
          builder.endTrace(traceId);
        }
      }
      builder.finish();
      // The copy lacks a root that is outside the reader's scope.
      SpanPage page = reads.roots().open(builder.snapshot(), rows.range());
      SpanRows all = rows(page, RowSet.all(page.rowCount()), TimeRange.ALL);
      RowSet counted =
          uncounted.isEmpty() ? all.inRange() : all.inRange().where(row -> !uncounted.get(row));
      return Optional.of(new SpanRows(page, all.visible(), counted, true, TimeRange.ALL));
    } catch (CapacityExceededException e) {
      return Optional.empty();
    }
  }
}

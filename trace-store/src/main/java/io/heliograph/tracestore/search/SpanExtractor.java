package io.heliograph.tracestore.search;

import com.google.common.base.Suppliers;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.copy.CopiedPage;
import io.heliograph.tracestore.extract.BoundingSpans;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.extract.SpanExtract;
import io.heliograph.tracestore.extract.SpanIdSet;
import io.heliograph.tracestore.extract.TraceMarks;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Extracts and marks the spans of a page for a {@link TraceJoin}. Thread-safe. */
final class SpanExtractor {

  /** Testing the trace IDs of a page costs as much per trace as testing this many span IDs. */
  private static final int SPANS_PER_TRACE_TEST = 4;

  private final TraceReads reads;
  private final JoinScan scan;
  private final MatchedRows rows;
  private final CountedSpans counted;
  private final SharedPageFilter selecting;
  private final SharedPageFilter needed;
  private final SharedPageFilter ambiguous;
  private final SharedPageFilter dependent;
  private final boolean selectsAllNeeded;

  SpanExtractor(TraceReads reads, JoinScan scan, MatchedRows rows, CountedSpans counted) {
    this.reads = reads;
    this.scan = scan;
    this.rows = rows;
    this.counted = counted;
    this.selecting = compile(scan.filter());
    this.needed = compile(scan.needed().filter());
    this.ambiguous = compile(scan.needed().ambiguous());
    this.dependent = compile(scan.needed().dependent());
    this.selectsAllNeeded = scan.filter().equals(scan.needed().filter());
  }

  static SharedPageFilter compile(Filter filter) {
    return SharedPageFilter.compile(SpanFilter.bind(filter));
  }

  /** Whether {@link #selecting} only finds the traces, because few of a page's may be selected. */
  boolean selectsFirst() {
    return scan.needed().hasBounds()
        ? !scan.filter().equals(Filter.ALL)
        : scan.needed().isAll() && !selectsAllNeeded;
  }

  /** The pages that can have needed spans, or any spans. */
  Candidates candidates(boolean isWhole) {
    return isWhole || scan.needed().hasBounds()
        ? Candidates.ALL
        : candidates(scan.needed().filter());
  }

  static Candidates candidates(Filter filter) {
    return CandidateDerivation.derive(SpanFilter.bind(filter), SpanFields.INSTANCE);
  }

  /** The needed spans of a page of the current part; empty if it has none. */
  Optional<SpanExtract> selecting(ScannedPage scanned) {
    SpanPage page = reads.roots().open(scanned);
    RowSet visible = rows.visible(scanned, page);
    RowSet spans = matching(needed, page, visible);
    RowSet inRange = inRange(scanned, page, spans);
    RowSet selected = selectsAllNeeded ? inRange : matching(selecting, page, inRange);
    RowSet copied = selectsFirst() ? selected : withBounds(page, spans, visible);
    if (copied.isEmpty()) {
      return Optional.empty();
    }
    SpanExtract extract =
        selectsFirst()
            ? new SpanExtract(page, copied, selected, Projection.NONE, false)
            : extract(page, copied, inRange, false);
    extract.mark(selected, TraceMarks.SELECTED);
    return Optional.of(extract);
  }

  /**
   * The spans of some traces in any other page; empty if it has none.
   *
   * @param isWhole whether to extract all spans instead of the needed ones
   * @param isClaiming whether a match in this page means that the trace is emitted elsewhere
   */
  Optional<SpanExtract> completing(
      ScannedPage scanned,
      SpanPage page,
      TraceRows.Test isWanted,
      boolean isWhole,
      boolean isClaiming) {
    RowSet spans = page.traces().rowsWhere(isWanted);
    if (spans.isEmpty()) {
      return Optional.empty();
    }
    spans.and(rows.visible(scanned, page));
    RowSet wanted = isWhole ? spans : matching(needed, page, spans);
    RowSet copied = withBounds(page, wanted, spans);
    if (copied.isEmpty()) {
      return Optional.empty();
    }
    RowSet inRange = inRange(scanned, page, wanted);
    SpanExtract extract = extract(page, copied, inRange, isWhole);
    if (isClaiming) {
      RowSet matches = matching(selecting, page, inRange);
      extract.mark(isWhole ? matching(needed, page, matches) : matches, TraceMarks.CLAIMED);
    }
    return Optional.of(extract);
  }

  /**
   * The spans of a page that {@link Relatives} adds as children of the anchors; empty if it has
   * none.
   */
  Optional<SpanExtract> children(ScannedPage scanned, TraceRows.Test isWanted, Children children) {
    SpanPage page = reads.roots().open(scanned);
    return relatives(scanned, page, among(page, page.traces().rowsWhere(isWanted), children));
  }

  /** The spans that match a filter, and whose parent has one of some IDs. */
  record Children(SharedPageFilter filter, SpanIdSet parentIds) {}

  private RowSet among(SpanPage page, RowSet spans, Children children) {
    return matching(children.filter, page, spans)
        .where(row -> children.parentIds.contains(page.parentSpanId(row)));
  }

  /**
   * The spans of a page that have one of some IDs, other than the anchors and their children; empty
   * if it has none.
   */
  Optional<SpanExtract> withIds(
      ScannedPage scanned, TraceRows.Test isWanted, SpanIdSet ids, Optional<Children> children) {
    SpanPage page = reads.roots().open(scanned);
    Supplier<RowSet> ofTraces = Suppliers.memoize(() -> page.traces().rowsWhere(isWanted));
    // Either test can rule out the page. The one that reads fewer bytes comes first.
    if (page.traceCount() * SPANS_PER_TRACE_TEST < page.rowCount() && ofTraces.get().isEmpty()) {
      return Optional.empty();
    }
    RowSet spans = ids.rowsOf(page);
    if (!spans.isEmpty()) {
      spans.and(ofTraces.get());
      children.ifPresent(copied -> spans.andNot(among(page, spans, copied)));
    }
    return relatives(scanned, page, spans);
  }

  /** Extracts the visible ones of some spans, except for the anchors. */
  private Optional<SpanExtract> relatives(ScannedPage scanned, SpanPage page, RowSet spans) {
    if (!spans.isEmpty()) {
      spans.and(rows.visible(scanned, page));
      spans.andNot(matching(needed, page, spans));
    }
    return spans.isEmpty()
        ? Optional.empty()
        : Optional.of(extract(page, spans, inRange(scanned, page, spans), false));
  }

  private SpanExtract extract(SpanPage page, RowSet spans, RowSet inRange, boolean isWhole) {
    boolean hasAllSpans = isWhole || scan.needed().isAll();
    boolean hasParents = hasAllSpans || scan.needed().pairs().isPresent();
    SpanExtract extract = new SpanExtract(page, spans, inRange, scan.projection(), hasParents);
    if (!hasAllSpans && !scan.needed().ambiguous().equals(Filter.NONE)) {
      extract.mark(matching(ambiguous, page, spans), TraceMarks.AMBIGUOUS);
      extract.mark(matching(dependent, page, spans), TraceMarks.DEPENDENT);
    }
    return extract;
  }

  /** Emits a table of extracted spans. Traces in which spans share an ID are read again, whole. */
  void emit(JoinedSpans table, Consumer<JoinedSpans> sink) {
    List<TraceId> sharingIds = table.linkSpans();
    if (!table.visible().isEmpty()) {
      sink.accept(table);
    }
    if (!sharingIds.isEmpty()) {
      new WholeTraces(reads, rows, scan.projection().parts())
          .show(sharingIds, counted.isOwnSpansOnly(), whole -> sink.accept(table(whole)));
    }
  }

  private JoinedSpans table(SpanRows whole) {
    SpanPage page = whole.page();
    RowSet inRange =
        scan.needed().hasBounds() ? matching(needed, page, whole.inRange()) : whole.inRange();
    return JoinedSpans.of(page, whole.visible(), counted.among(page, inRange), scan.projection());
  }

  private RowSet withBounds(SpanPage page, RowSet spans, RowSet among) {
    if (!scan.needed().hasBounds() || spans.equals(among)) {
      return spans;
    }
    RowSet all = BoundingSpans.of(page, among);
    all.or(spans);
    return all;
  }

  private RowSet matching(SharedPageFilter filter, SpanPage page, RowSet among) {
    if (among.isEmpty()) {
      return among;
    }
    RowSet matches = filter.evaluate(new SpanResolver(page), among, reads.budget());
    matches.and(among);
    return matches;
  }

  private RowSet inRange(ScannedPage scanned, SpanPage page, RowSet among) {
    if (scanned instanceof CopiedPage && counted.isOwnSpansOnly()) {
      return RowSet.none(among.size());
    }
    RowSet inRange = among;
    if (!scan.range().covers(scanned.summary())) {
      inRange = among.copy();
      scan.range().retain(inRange, page.starts());
    }
    return counted.among(page, inRange);
  }
}

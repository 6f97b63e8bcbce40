package io.heliograph.tracestore.catalogue;

import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import java.util.List;
import java.util.function.Consumer;

/** Iterates over the pages with spans that match a filter and start in a range. */
final class PagesInRange {

  /** Receives a page and its matching spans. */
  @FunctionalInterface
  interface Visitor {

    /**
     * @param isWhole true if all spans of the page are known to match
     */
    void page(SpanPage page, RowSet spans, boolean isWhole);
  }

  private PagesInRange() {}

  /**
   * Passes each such page to the visitor.
   *
   * @param needed an additional index condition that a page must meet
   * @throws IllegalArgumentException if the filter is malformed
   */
  static void forEach(
      TraceReads reads, TimeRange range, Filter filter, Candidates needed, Visitor visitor) {
    Filter bound = SpanFilter.bind(filter);
    Candidates candidates =
        Candidates.allOf(List.of(CandidateDerivation.derive(bound, SpanFields.INSTANCE), needed));
    PageFilter compiled = PageFilter.compile(bound);
    Consumer<ScannedPage> pageVisitor =
        scanned -> {
          SpanPage page = new SpanPage(scanned.openMasked());
          RowSet spans = page.visibleIn(scanned);
          spans.and(compiled.evaluate(new SpanResolver(page), spans, reads.budget()));
          if (!range.covers(scanned.summary())) {
            range.retain(spans, page.starts());
          }
          if (!spans.isEmpty()) {
            visitor.page(page, spans, spans.isFull());
          }
        };
    reads.run(() -> reads.forEachPage(candidates, range, pageVisitor));
  }
}

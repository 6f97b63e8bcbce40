package io.heliograph.tracestore.read;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.lending.BorrowedPage;
import io.heliograph.tracestore.lending.Lenders;
import io.heliograph.tracestore.lending.Loan;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The spans that other shards have of a batch of traces. Immutable.
 *
 * @param traceIds all traces that were requested
 * @param pages the pages, ordered by the number of their lender
 * @param hasGaps whether the ingest log of a lender has a gap
 */
record BorrowedTraces(Set<TraceId> traceIds, List<BorrowedPage> pages, boolean hasGaps) {

  static final BorrowedTraces NONE = new BorrowedTraces(Set.of(), List.of(), false);

  /**
   * @param warnings receives the lenders' warnings
   */
  static BorrowedTraces fetch(
      Lenders lenders,
      Collection<TraceId> traceIds,
      SearchBudget budget,
      Collection<String> warnings) {
    List<BorrowedPage> pages = new ArrayList<>();
    boolean hasGaps = false;
    for (Loan loan : lenders.borrow(traceIds)) {
      loan.pages()
          .forEach(
              page -> pages.add(new BorrowedPage(page, loan.lender(), lenders.borrower(), budget)));
      warnings.addAll(loan.warnings());
      hasGaps |= loan.hasGaps();
    }
    return new BorrowedTraces(new HashSet<>(traceIds), pages, hasGaps);
  }

  long sizeBytes() {
    return pages.stream().mapToLong(BorrowedPage::sizeBytes).sum();
  }

  /** The pages with spans of some of these traces. */
  List<BorrowedPage> pagesOf(Collection<TraceId> requested) {
    if (pages.isEmpty()) {
      return pages;
    }
    Set<TraceId> wanted = new HashSet<>(requested);
    return pages.stream()
        .filter(page -> page.traceIds().stream().anyMatch(wanted::contains))
        .toList();
  }
}

package io.heliograph.storage.index;

import io.heliograph.storage.table.HashFilter;

/**
 * A readable page that is not yet in an index commit. It evaluates index queries itself, so that a
 * search during heavy ingestion does not read every new page. Immutable.
 */
public final class UncommittedPage {

  private static final int BITS_PER_TERM = 12;

  private final PageAddress address;
  private final HashFilter terms;
  private final RowCounts tally;

  /**
   * @param terms all terms of the page; not retained
   * @param tally the tally of the page's rows, or {@link RowCounts#NONE}
   */
  public UncommittedPage(PageAddress address, PageTerms terms, RowCounts tally) {
    this.address = address;
    this.terms = new HashFilter(terms.size() * BITS_PER_TERM);
    terms.forEach(this.terms::add);
    this.tally = tally.ofPage();
  }

  public PageAddress address() {
    return address;
  }

  public PageSummary summary() {
    return address.summary();
  }

  /** The tally of the page's rows, or {@link RowCounts#NONE}. */
  public RowCounts tally() {
    return tally;
  }

  /** Whether the page can contain a matching row; true if in doubt. */
  public boolean canMatch(Candidates candidates) {
    return summary()
        .canMatch(candidates, term -> terms.mayContain(TermHash.of(term.field(), term.term())));
  }
}

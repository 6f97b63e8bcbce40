package io.heliograph.storage.index;

/**
 * A page that can be read and that no commit of the index has yet. It answers the index's question
 * by itself, so that a search while much is written doesn't read every new page. Immutable.
 */
public final class UncommittedPage {

  private final PageAddress address;
  private final TermFilter terms;
  private final Tally tally;

  /**
   * @param terms all of the page's; not kept
   * @param tally of the page's rows, or {@link Tally#NONE}
   */
  public UncommittedPage(PageAddress address, PageTerms terms, Tally tally) {
    this.address = address;
    this.terms = TermFilter.of(terms);
    this.tally = tally.ofPage();
  }

  public PageAddress address() {
    return address;
  }

  public PageSummary summary() {
    return address.summary();
  }

  /** The tally of the page's rows, or {@link Tally#NONE}. */
  public Tally tally() {
    return tally;
  }

  /** Whether the page can hold a matching row; true if in doubt. */
  public boolean canMatch(Candidates candidates) {
    return summary()
        .canMatch(candidates, term -> terms.canHave(TermHash.of(term.field(), term.term())));
  }
}

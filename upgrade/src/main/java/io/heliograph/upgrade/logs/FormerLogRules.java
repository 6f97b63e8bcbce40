package io.heliograph.upgrade.logs;

import io.heliograph.consumer.RowDeletion;
import io.heliograph.logindex.record.FormerRules;
import io.heliograph.logindex.record.PageRows;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.WordMatcher;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.thinning.Thinning;

/** The implementation that the log index finds as a service. Immutable. */
public final class FormerLogRules implements FormerRules {

  /**
   * Release 3e5e425 writes this version for a filter without a level. The current one differs from
   * it only in levels.
   */
  private static final int WITHOUT_LEVELS = 5;

  @Override
  public WordMatcher words(RowDeletion deletion) {
    return deletion.formatVersion() == WITHOUT_LEVELS ? WordMatcher.SEARCH : TextRules.of(deletion);
  }

  @Override
  public PageRows deletedBy(RowDeletion deletion) {
    if (deletion.formatVersion() == WITHOUT_LEVELS) {
      return RecordDeletion.of(deletion.filter(), deletion.range(), true).rows();
    }
    TextRules rules = TextRules.of(deletion);
    return (page, budget) -> {
      FormerRecords records = new FormerRecords(page, rules, budget);
      return records.within(deletion.range(), records.matching(deletion.filter()));
    };
  }

  @Override
  public PageRows removedBy(Thinning decision) {
    return new FormerDecision(decision, TextRules.of(decision));
  }

  @Override
  public Candidates stalePages(Filter.Leaf leaf) {
    return StaleTerms.of(leaf);
  }

  @Override
  public Candidates narrow(Candidates candidates, RecordPage page) {
    return page.hasBytesBodies() ? candidates : StaleTerms.withoutBytes(candidates);
  }
}

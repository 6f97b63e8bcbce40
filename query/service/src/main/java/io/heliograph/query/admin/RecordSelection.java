package io.heliograph.query.admin;

import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.TextRules;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;

/**
 * The log records of a deletion or of its preview.
 *
 * @param rules chosen by {@link TextDeletions#rules}
 */
record RecordSelection(Filter filter, TimeRange range, TextRules rules) {

  /** Whether it omits the records that a search finds only by reading escapes as separators. */
  boolean sparesEscaped() {
    return !rules.readsEscapes();
  }

  RecordSelection includingEscaped() {
    return new RecordSelection(filter, range, TextDeletions.rules(filter, true));
  }

  /** The edit that the index compiles from this deletion's frame. */
  PageEdit edit() {
    return RecordDeletion.of(filter, range, rules);
  }
}

package io.heliograph.query.admin;

import io.heliograph.logindex.search.RecordDeletion;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.WordMatcher;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The log records of a deletion or of its preview.
 *
 * @param includesEscaped false if it omits the records that a search finds only by reading escapes
 *     as separators
 */
record RecordSelection(Filter filter, TimeRange range, boolean includesEscaped) {

  /** The items that a search finds. */
  RecordSelection(Filter filter, TimeRange range) {
    this(filter, range, true);
  }

  /** A filter without words omits nothing, which spares the count of the omitted records. */
  static RecordSelection of(Filter filter, TimeRange range, boolean includesEscaped) {
    List<Filter.Leaf> leaves = new ArrayList<>();
    Filter.forEachLeaf(filter, leaves::add);
    return new RecordSelection(
        filter, range, includesEscaped || leaves.stream().noneMatch(RecordSelection::hasWords));
  }

  private static boolean hasWords(Filter.Leaf leaf) {
    return leaf.searchedWords().isPresent()
        || (leaf instanceof Filter.Regex regex
            && !WordMatcher.of(false).pattern(regex).equals(regex.pattern()));
  }

  RecordSelection includingEscaped() {
    return new RecordSelection(filter, range);
  }

  /** The edit that the index compiles from this deletion's frame. */
  PageEdit edit() {
    return RecordDeletion.of(filter, range, includesEscaped);
  }
}

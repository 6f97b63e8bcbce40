package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.RecordIndexedFields;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.util.Comparator;
import java.util.List;

/**
 * A query for records, with their sort order.
 *
 * @param candidates pages that can match
 * @param matcher selects the matching rows of a page
 * @param range the range of order times
 */
public record RecordQuery(
    Candidates candidates, PageMatcher matcher, TimeRange range, ScanOrder order) {

  /**
   * The records that match a filter.
   *
   * @throws IllegalArgumentException if it has an unknown field or a malformed regular expression
   */
  public static RecordQuery of(Filter filter, TimeRange range, ScanOrder order) {
    Filter.forEachField(filter, RecordFields::check);
    return new RecordQuery(
        CandidateDerivation.derive(filter, RecordIndexedFields.INSTANCE),
        PageMatcher.of(filter),
        range,
        order);
  }

  /** The same for all time, oldest first. */
  public static RecordQuery of(Filter filter) {
    return of(filter, TimeRange.ALL, ScanOrder.OLDEST_FIRST);
  }

  /**
   * All records of the pages in which the index cannot rule out a match of a filter.
   *
   * @throws IllegalArgumentException as {@link #of}
   */
  public static RecordQuery wholePages(Filter filter, TimeRange range, ScanOrder order) {
    return new RecordQuery(
        of(filter, range, order).candidates(), PageMatcher.of(Filter.ALL), range, order);
  }

  /** The same query, restricted to the pages that are also among {@code other}. */
  public RecordQuery among(Candidates other) {
    return new RecordQuery(Candidates.allOf(List.of(candidates, other)), matcher, range, order);
  }

  /** The same query, restricted to the records that pass a test. */
  public RecordQuery where(RecordPredicate test) {
    return new RecordQuery(candidates, matcher.where(test), range, order);
  }

  /** The same query with another time range. */
  public RecordQuery within(TimeRange narrower) {
    return new RecordQuery(candidates, matcher, narrower, order);
  }

  /** The sort order of the query's records. */
  Comparator<RecordKey> keyOrder() {
    return order == ScanOrder.NEWEST_FIRST ? Comparator.reverseOrder() : Comparator.naturalOrder();
  }
}

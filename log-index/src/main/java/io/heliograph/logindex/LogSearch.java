package io.heliograph.logindex;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;

/**
 * A search for log records.
 *
 * @param range the range of order times
 * @param filter selects the records; {@link LogFields} lists the fields
 * @param order by order time, then by ID
 * @param limit maximum number of records, 1 to {@value #LIMIT_MAX}
 * @param cursor from the previous result of the same search; empty for the first page
 */
public record LogSearch(TimeRange range, Filter filter, Order order, int limit, String cursor) {

  /** The sort order of the records. */
  public enum Order {
    NEWEST_FIRST,
    OLDEST_FIRST
  }

  public static final int LIMIT_MAX = 10_000;

  public LogSearch {
    checkArgument(
        limit >= 1 && limit <= LIMIT_MAX, "limit: %s (expected: 1 to %s)", limit, LIMIT_MAX);
  }

  /** The newest records that match. */
  public static LogSearch newest(TimeRange range, Filter filter, int limit) {
    return new LogSearch(range, filter, Order.NEWEST_FIRST, limit, "");
  }

  /** The oldest records that match. */
  public static LogSearch oldest(TimeRange range, Filter filter, int limit) {
    return new LogSearch(range, filter, Order.OLDEST_FIRST, limit, "");
  }

  /** Returns the same search, continued at a cursor. */
  public LogSearch after(String nextCursor) {
    return new LogSearch(range, filter, order, limit, nextCursor);
  }
}

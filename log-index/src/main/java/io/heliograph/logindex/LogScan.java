package io.heliograph.logindex;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;

/**
 * A scan of log records.
 *
 * @param range the range of order times
 * @param filter selects the candidate pages; {@link LogFields} lists the fields
 * @param order the sort direction; records are sorted by order time, then by ID
 */
public record LogScan(TimeRange range, Filter filter, LogSearch.Order order) {}

package io.heliograph.logindex;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;

/**
 * A walk over log records.
 *
 * @param range of order time
 * @param filter chooses the pages that can have wanted records; {@link LogFields} names the fields
 * @param order by order time, then by ID
 */
public record LogScan(TimeRange range, Filter filter, LogSearch.Order order) {}

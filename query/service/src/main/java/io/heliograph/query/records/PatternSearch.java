package io.heliograph.query.records;

import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.Optional;

/**
 * A request for the most frequent message patterns.
 *
 * @param range the range of order times. An open end is clamped as in {@link Logs#histogram}
 * @param filter selects the records
 * @param lines a further condition on the records
 * @param limit maximum number of patterns
 * @param buckets maximum number of time buckets, at least 1
 * @param sampling whether and when a shard's counts may be estimates
 */
public record PatternSearch(
    TimeRange range,
    Filter filter,
    Optional<LineCondition> lines,
    int limit,
    int buckets,
    Sampling sampling) {}

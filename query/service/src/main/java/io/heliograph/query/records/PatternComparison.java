package io.heliograph.query.records;

import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PartialPatterns;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A request to compare the message patterns of two time ranges.
 *
 * @param range the range of order times. An open end is clamped as in {@link Logs#histogram}
 * @param baseline the range to compare with
 * @param filter selects the records
 * @param choice selects and orders the patterns to return, given all patterns of the range and the
 *     counts that they come from
 */
public record PatternComparison(
    TimeRange range,
    TimeRange baseline,
    Filter filter,
    BiFunction<List<MessagePattern>, PartialPatterns, List<MessagePattern>> choice) {}

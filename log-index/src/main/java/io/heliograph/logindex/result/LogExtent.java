package io.heliograph.logindex.result;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * A time range that covers the matches of a query, such as that of its candidate pages.
 *
 * @param times the covered time within the query's range; empty if there is no candidate page
 * @param statistics completeness and cost
 */
public record LogExtent(Optional<TimeRange> times, ResultStatistics statistics) {

  /** The extent of several indexes. */
  public static LogExtent merge(List<LogExtent> parts, SearchBudget budget) {
    return new LogExtent(
        parts.stream().flatMap(part -> part.times.stream()).reduce(TimeRange::span),
        ResultStatistics.merge(parts.stream().map(LogExtent::statistics), budget.statistics()));
  }
}

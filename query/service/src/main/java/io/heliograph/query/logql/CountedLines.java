package io.heliograph.query.logql;

import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.logql.pipeline.LineSelector;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.TimeRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A log source for query plans: returns no lines, but counts the pages that a query would read.
 * Confined to one thread.
 */
public final class CountedLines implements LogSource {

  /**
   * The filter and page counts of one selector.
   *
   * @param filter the filter passed to the index
   */
  public record Reading(Filter filter, PageCounts pages) {

    private Reading wider(Reading other) {
      return pages.inRange() >= other.pages.inRange() ? this : other;
    }
  }

  private final Logs logs;
  private final Call call;
  private final Map<List<LabelMatcher>, Reading> readings = new HashMap<>();

  public CountedLines(Logs logs, Call call) {
    this.logs = logs;
    this.call = call;
  }

  @Override
  public void read(Request request, Supplier<LineSelector> selectors, Sink sink) {
    count(request);
  }

  @Override
  public <A extends LineAccumulator<A>> A aggregate(Request request, Supplier<A> accumulators) {
    count(request);
    return accumulators.get();
  }

  private void count(Request request) {
    TimeRange range = new TimeRange(request.startUnixNanos(), request.endUnixNanos());
    Filter filter = logs.lineFilters(call, range).pages(request);
    PageCounts pages = logs.countPages(call, range, filter);
    readings.merge(request.matchers(), new Reading(filter, pages), Reading::wider);
  }

  /** Returns the counts for a selector's widest range; empty if the selector was not evaluated. */
  public Optional<Reading> reading(List<LabelMatcher> matchers) {
    return Optional.ofNullable(readings.get(matchers));
  }
}

package io.heliograph.tracestore.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SearchMergeTest {

  private final TraceSearch search =
      new TraceSearch(TimeRange.ALL, Filter.ALL, TraceOrder.NEWEST, 4, "");
  private final SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 20), () -> 0);

  @Test
  void page_endsWhereAShardReachedItsQueryLimit() {
    TraceSearchResult limited = pageStartingAt(80);

    TraceSearchResult merged =
        SearchMerge.merge(
            search, List.of(pageStartingAt(90, 70, 60, 50), limited), LogEnds.NONE, budget);

    assertThat(merged.traces()).extracting(TraceSummary::startUnixNanos).containsExactly(90L, 80L);
    assertThat(merged.nextCursor()).isEqualTo(limited.nextCursor());
  }

  /** The result of a shard that has more traces. */
  private TraceSearchResult pageStartingAt(long... starts) {
    List<TraceSummary> traces = LongStream.of(starts).mapToObj(SearchMergeTest::trace).toList();
    String cursor =
        TraceHit.of(traces.getLast(), search.order()).cursor(QueryHash.of(search), LogEnds.NONE);
    return new TraceSearchResult(
        traces, cursor, LogEnds.NONE, new ReadOutcome(List.of(), budget.statistics()));
  }

  private static TraceSummary trace(long start) {
    return new TraceSummary(
        new TraceId(1, start),
        "shop",
        "GET",
        true,
        start,
        start + 1,
        1,
        0,
        0,
        List.of(),
        1,
        List.of());
  }
}

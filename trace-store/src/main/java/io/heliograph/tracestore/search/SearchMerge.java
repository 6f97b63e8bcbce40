package io.heliograph.tracestore.search;

import io.heliograph.base.log.LogEnds;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.paging.Cursor;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.span.TraceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Merges the results of one search on several shards into one page.
 *
 * <p>Each shard returns its best traces, and a cursor if it has more. A shard may stop early
 * because its budget is used up, and its next traces may then rank anywhere after its cursor. The
 * merged order is therefore known only up to the first of the shards' cursors. The page ends there,
 * even if it is not full, so that the next page skips no trace.
 *
 * <p>Example, for the three newest traces. Shard 0 returns traces from 12:09, 12:05 and 12:01.
 * Shard 1 returns one from 12:08, and stops with its cursor there. The page has 12:09 and 12:08,
 * and its cursor is 12:08. Adding 12:05 would skip a trace from 12:07 that shard 1 has not found
 * yet.
 */
public final class SearchMerge {

  private SearchMerge() {}

  /**
   * Decodes the cursor of a search, if it has one.
   *
   * @throws IllegalArgumentException if it is malformed or belongs to another search
   */
  public static Optional<Cursor> cursor(TraceSearch search) {
    return search.cursor(QueryHash.of(search));
  }

  /**
   * Returns the best traces of all shards. A trace with matching spans in several shards is found
   * by each of them, with the same summary, and is returned once.
   *
   * @param pinned the frames of all shards that the next page must see
   */
  public static TraceSearchResult merge(
      TraceSearch search, List<TraceSearchResult> shards, LogEnds pinned, SearchBudget budget) {
    // The position up to which every shard has returned all its traces.
    Optional<TraceHit> known =
        shards.stream()
            .map(TraceSearchResult::nextCursor)
            .filter(cursor -> !cursor.isEmpty())
            .map(cursor -> TraceHit.of(Cursor.decode(cursor)))
            .min(TraceHit.ORDER);
    List<TraceSummary> traces =
        ranked(shards, search.order())
            .filter(trace ->
                known.isEmpty()
                    || TraceHit.ORDER.compare(TraceHit.of(trace, search.order()), known.get()) <= 0)
            .toList();
    List<TraceSummary> page = traces.subList(0, Math.min(traces.size(), search.limit()));
    Optional<TraceHit> last =
        page.size() < traces.size()
            ? Optional.of(TraceHit.of(page.getLast(), search.order()))
            : known;
    return new TraceSearchResult(
        page,
        last.map(hit -> hit.cursor(QueryHash.of(search), pinned)).orElse(""),
        pinned,
        ReadOutcome.merge(shards.stream().map(TraceSearchResult::outcome), budget));
  }

  private static Stream<TraceSummary> ranked(List<TraceSearchResult> shards, TraceOrder order) {
    Map<TraceId, TraceSummary> traces = new HashMap<>();
    for (TraceSearchResult shard : shards) {
      // Summaries differ only if a span arrived while the shards were searching.
      shard
          .traces()
          .forEach(trace ->
              traces.merge(
                  trace.traceId(),
                  trace,
                  (one, other) -> other.spanCount() > one.spanCount() ? other : one));
    }
    return traces.values().stream()
        .sorted(Comparator.comparing(trace -> TraceHit.of(trace, order), TraceHit.ORDER));
  }
}

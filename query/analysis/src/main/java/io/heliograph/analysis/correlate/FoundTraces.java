package io.heliograph.analysis.correlate;

import io.heliograph.api.v1.TraceSummary;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.TraceMessages;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.TraceId;
import java.util.Comparator;
import java.util.List;

/** Looks up trace summaries for result lists. */
final class FoundTraces {

  private FoundTraces() {}

  /**
   * Summaries of the given traces that have spans, in the order of the IDs.
   *
   * @param traceIds the trace IDs, at most {@value TraceSearch#LIMIT_MAX}
   */
  static Found<List<TraceSummary>> byId(Traces store, Call call, List<TraceId> traceIds) {
    if (traceIds.isEmpty()) {
      return Found.of(List.of(), List.of());
    }
    Filter filter =
        new Filter.In(
            Field.intrinsic("trace_id"),
            traceIds.stream().map(traceId -> Value.of(traceId.toBytes())).toList());
    TraceSearchResult found =
        store.search(
            call, new TraceSearch(TimeRange.ALL, filter, TraceOrder.NEWEST, traceIds.size(), ""));
    return Found.of(
        found.traces().stream()
            .sorted(Comparator.comparingInt(trace -> traceIds.indexOf(trace.traceId())))
            .map(TraceMessages::summary)
            .toList(),
        found.outcome().warnings());
  }
}

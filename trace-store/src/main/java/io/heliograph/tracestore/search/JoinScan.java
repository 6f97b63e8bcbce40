package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.tracestore.span.TraceId;
import java.util.Collection;
import java.util.List;

/**
 * A scan that joins spans by trace ID. It returns each trace that has a matching span in the range
 * once, without duplicate spans. Immutable.
 *
 * @param filter a span counts as a match only if it is also needed
 */
public record JoinScan(TimeRange range, Filter filter, NeededSpans needed, Projection projection) {

  MatchedRows rows(TraceReads reads) {
    return new MatchedRows(reads, filter, range);
  }

  /** Joins all spans of those of some traces that have a span in the range. */
  public static JoinScan ofTraces(
      TimeRange range, Collection<TraceId> traceIds, Projection projection) {
    List<Value> ids = traceIds.stream().distinct().map(id -> Value.of(id.toBytes())).toList();
    return new JoinScan(
        range, new Filter.In(SpanField.TRACE_ID.field(), ids), NeededSpans.ALL, projection);
  }
}

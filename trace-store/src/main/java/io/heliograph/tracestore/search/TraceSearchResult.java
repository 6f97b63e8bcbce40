package io.heliograph.tracestore.search;

import io.heliograph.tracestore.read.ReadOutcome;
import java.util.List;

/**
 * A page of found traces.
 *
 * @param traces in the requested order
 * @param nextCursor for the next page; empty if there is none
 */
public record TraceSearchResult(List<TraceSummary> traces, String nextCursor, ReadOutcome outcome) {

  public TraceSearchResult {
    traces = List.copyOf(traces);
  }
}

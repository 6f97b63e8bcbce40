package io.heliograph.tracestore.search;

import io.heliograph.storage.LogEnds;
import io.heliograph.tracestore.read.ReadOutcome;
import java.util.List;

/**
 * A page of found traces.
 *
 * @param traces the traces, in the requested order
 * @param nextCursor the cursor for the next page; empty if there is none
 * @param pinned the frames that were visible to the search
 */
public record TraceSearchResult(
    List<TraceSummary> traces, String nextCursor, LogEnds pinned, ReadOutcome outcome) {

  public TraceSearchResult {
    traces = List.copyOf(traces);
  }
}

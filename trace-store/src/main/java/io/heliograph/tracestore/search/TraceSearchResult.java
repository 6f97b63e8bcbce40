package io.heliograph.tracestore.search;

import io.heliograph.base.log.LogEnds;
import io.heliograph.tracestore.read.ReadOutcome;
import java.util.List;

/**
 * A page of found traces.
 *
 * @param traces the traces, in the requested order
 * @param nextCursor the cursor for the next page; empty if there is none
 * @param pinned the frames that were visible to the search
 * @param isSampled whether {@link SlowestTraces} has omitted pages that may have longer traces
 */
public record TraceSearchResult(
    List<TraceSummary> traces,
    String nextCursor,
    LogEnds pinned,
    ReadOutcome outcome,
    boolean isSampled) {

  public TraceSearchResult {
    traces = List.copyOf(traces);
  }

  public TraceSearchResult(
      List<TraceSummary> traces, String nextCursor, LogEnds pinned, ReadOutcome outcome) {
    this(traces, nextCursor, pinned, outcome, false);
  }
}

package io.heliograph.traceql.evaluation;

import java.util.List;

/**
 * The spansets found in a trace. Immutable.
 *
 * @param trace the trace's number in the table
 * @param spansets the spansets, in the order of their first spans; never empty
 */
public record TraceMatch(int trace, List<Spanset> spansets) {
  public TraceMatch {
    spansets = List.copyOf(spansets);
  }
}

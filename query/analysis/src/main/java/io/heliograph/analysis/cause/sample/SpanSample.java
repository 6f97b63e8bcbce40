package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * A sample of the traces of a time range. Only spans that start in the slices are measured. The
 * other spans of their traces are context.
 *
 * @param share the fraction of the slices' traces that the sample has
 */
public record SpanSample(Slices slices, List<SampledTrace> traces, double share) {

  public static SpanSample empty(TimeRange range) {
    return new SpanSample(Slices.whole(range), List.of(), 1);
  }

  /** The effective duration: the length of a range that has as many traces as the sample. */
  public double seconds() {
    return share * slices.seconds();
  }

  public double tracesPerSecond() {
    return traces.size() / seconds();
  }

  /** Whether the sample has all matching traces of its range. */
  public boolean isComplete() {
    return share == 1 && slices.equals(Slices.whole(slices.range()));
  }
}

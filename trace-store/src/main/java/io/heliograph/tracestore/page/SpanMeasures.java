package io.heliograph.tracestore.page;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;

/** The start, duration, weight and outcome of each span of a page. Immutable. */
public final class SpanMeasures {

  private final long[] starts;
  private final long[] durations;
  private final RowSet errors;

  /** Empty if all are 1. */
  private final double[] weights;

  SpanMeasures(SpanPage page) {
    starts = page.starts().toArray();
    durations = page.durations().toArray();
    errors =
        page.statuses()
            .between(SpanPageBuilder.STATUS_ERROR, SpanPageBuilder.STATUS_ERROR)
            .where(row -> !page.driverSteps().isSkipped(row));
    weights = page.samplingWeights();
  }

  LongColumn starts() {
    return LongColumn.of(starts);
  }

  public long startUnixNanos(int row) {
    return starts[row];
  }

  public long nanos(int row) {
    return durations[row];
  }

  /** The number of spans that a span represents. */
  public double weight(int row) {
    return weights.length == 0 ? 1 : weights[row];
  }

  public boolean isError(int row) {
    return errors.contains(row);
  }
}

package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.SamplingThreshold;
import java.util.Arrays;

/** The start, duration, weight and outcome of each span of a page. Immutable. */
public final class SpanMeasures {

  private final long[] starts;
  private final long[] durations;
  private final RowSet errors;

  /** The entry of each row in the column of trace states; empty if no span has one. */
  private final int[] states;

  /** The weight of each such entry. */
  private final double[] weights;

  SpanMeasures(SpanPage page) {
    starts = page.starts().toArray();
    durations = page.durations().toArray();
    errors =
        page.statuses()
            .between(SpanPageBuilder.STATUS_ERROR, SpanPageBuilder.STATUS_ERROR)
            .where(row -> !page.driverSteps().isSkipped(row));
    BytesColumn traceStates = page.reader().bytes(SpanColumns.TRACE_STATE);
    states = traceStates.count() == 0 ? new int[0] : traceStates.entryCodes();
    weights = new double[traceStates.entryCount()];
    Slice state = new Slice();
    Arrays.setAll(
        weights,
        entry ->
            SamplingThreshold.adjustedCount(
                state.wrap(
                    traceStates.data(), traceStates.start(entry), traceStates.length(entry))));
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
    return states.length == 0 ? 1 : weights[states[row]];
  }

  public boolean isError(int row) {
    return errors.contains(row);
  }
}

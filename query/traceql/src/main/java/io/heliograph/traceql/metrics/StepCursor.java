package io.heliograph.traceql.metrics;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.table.SpanTable;
import org.jspecify.annotations.Nullable;

/** Finds the steps in which spans start. Mostly it is the same one for neighbours, or for all. */
final class StepCursor {

  private final Steps steps;

  /** Null if all spans start in one step. */
  private final @Nullable LongColumn starts;

  private int step;

  /** The step's times: after the first one, up to the second one. */
  private long after;

  private long last = -1;

  StepCursor(Steps steps, SpanTable spans) {
    this.steps = steps;
    TimeRange range = spans.startRange();
    step = steps.of(range.startUnixNanos());
    boolean isOne = step != Steps.NONE && step == steps.of(range.lastUnixNanos());
    starts = isOne ? null : spans.starts();
  }

  /** The step of a row's span, or {@link Steps#NONE}. */
  int of(int row) {
    return starts == null ? step : ofTime(starts.at(row));
  }

  private int ofTime(long unixNanos) {
    if (unixNanos <= after || unixNanos > last) {
      step = steps.of(unixNanos);
      last = step == Steps.NONE ? -1 : steps.unixNanos(step);
      after = last - steps.stepNanos();
    }
    return step;
  }
}

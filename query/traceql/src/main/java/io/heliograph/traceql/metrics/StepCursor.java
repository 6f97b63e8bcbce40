package io.heliograph.traceql.metrics;

import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.aggregate.StepGrid;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.table.SpanColumnTable;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds the step in which each span starts. Adjacent spans, or all, usually share a step. */
final class StepCursor {

  private final MetricSteps steps;
  private final TimeRange range;

  /** Null if all spans start in one step. */
  private final @Nullable LongColumn starts;

  private int step;

  /** The current step's time range: exclusive start here, inclusive end in the next field. */
  private long after;

  private long last = -1;

  StepCursor(MetricSteps steps, SpanColumnTable spans) {
    this.steps = steps;
    range = spans.startRange();
    step = steps.ofAll(range);
    starts = step == MetricSteps.NONE ? spans.starts() : null;
  }

  /**
   * Splits groups by the steps of their spans.
   *
   * @param times the starts of the spans, parallel to the rows of the groups; may be empty if
   *     {@link #isOneStep}
   * @param scratch has room for the rows of the groups
   * @return the step of each group, or {@link MetricSteps#NONE}
   */
  int[] split(GroupNumbers groups, long[] times, int[] scratch) {
    if (isOneStep()) {
      int[] byGroup = new int[groups.limit()];
      Arrays.fill(byGroup, step);
      return byGroup;
    }
    // Code 0 is for spans outside all steps. Using few codes keeps the group table dense.
    int first = nearest(range.startUnixNanos());
    writeCodes(times, groups.size(), first, scratch);
    IntUnaryOperator codes = groups.split(scratch, nearest(range.lastUnixNanos()) - first + 2);
    int[] byGroup = new int[groups.limit()];
    for (int group : groups.used()) {
      int code = codes.applyAsInt(group);
      byGroup[group] = code == 0 ? MetricSteps.NONE : first + code - 1;
    }
    return byGroup;
  }

  private void writeCodes(long[] times, int count, int firstStep, int[] codes) {
    int from = 0;
    while (from < count) {
      int own = ofTime(times[from]);
      int to = StepGrid.endOfRun(times, from + 1, count, after, last);
      Arrays.fill(codes, from, to, own == MetricSteps.NONE ? 0 : own - firstStep + 1);
      from = to;
    }
  }

  /** Whether all spans of the table start in the same step. */
  boolean isOneStep() {
    return starts == null;
  }

  private int nearest(long unixNanos) {
    return steps.of(Math.clamp(unixNanos, steps.startUnixNanos(), steps.endUnixNanos()));
  }

  /** The step of a row's span, or {@link MetricSteps#NONE}. */
  int of(int row) {
    return starts == null ? step : ofTime(starts.at(row));
  }

  private int ofTime(long unixNanos) {
    if (unixNanos <= after || unixNanos > last) {
      step = steps.of(unixNanos);
      last = step == MetricSteps.NONE ? -1 : steps.unixNanos(step);
      after = last - steps.stepNanos();
    }
    return step;
  }
}

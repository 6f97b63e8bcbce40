package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.ActiveSteps;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CompensatedSum;

/**
 * A {@link CompensatedSum} and a count for each of some steps. Confined to one thread.
 *
 * @param lost the rounding errors of {@code sums}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record FloatSums(ActiveSteps active, double[] sums, double[] lost, int[] counts) {

  static final FloatSums NONE = new FloatSums(ActiveSteps.NONE);

  private FloatSums(ActiveSteps active) {
    this(active, new double[active.count()], new double[active.count()], new int[active.count()]);
  }

  /** Returns these sums, or a copy if they lack some of the steps. */
  FloatSums covering(ActiveSteps needed) {
    ActiveSteps both = active.span(needed);
    if (both.count() == active.count()) {
      return this;
    }
    FloatSums wider = new FloatSums(both);
    wider.add(this);
    return wider;
  }

  /** Adds the floats of a series, whose steps must be covered. */
  void add(StepValues values, double scale) {
    ActiveSteps steps = values.active();
    for (int step = steps.from(); step < steps.to(); step++) {
      if (values.isFloat(step)) {
        addAt(step - active.from(), values.floatAt(step) * scale);
        counts[step - active.from()]++;
      }
    }
  }

  /** Adds the sums of later series, whose steps must be covered. */
  void add(FloatSums later) {
    int offset = later.active.from() - active.from();
    for (int i = 0; i < later.sums.length; i++) {
      addAt(offset + i, later.sums[i]);
      lost[offset + i] += later.lost[i];
      counts[offset + i] += later.counts[i];
    }
  }

  private void addAt(int index, double value) {
    double next = sums[index] + value;
    lost[index] += CompensatedSum.roundingError(sums[index], value, next);
    sums[index] = next;
  }

  int count(int step) {
    return counts[step - active.from()];
  }

  double sum(int step) {
    return sums[step - active.from()] + lost[step - active.from()];
  }
}

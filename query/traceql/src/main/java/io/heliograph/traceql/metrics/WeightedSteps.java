package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.SpanColumnTable;
import java.util.BitSet;

/**
 * The steps in which a query has counted a span with a sampling weight above 1. They are kept per
 * step, so that a result from the cache reports sampling exactly when a new one would. Confined to
 * one thread while it is filled, and read-only afterwards.
 */
public final class WeightedSteps {
  private final MetricSteps steps;
  private final BitSet found = new BitSet();

  public WeightedSteps(MetricSteps steps) {
    this.steps = steps;
  }

  public boolean isEmpty() {
    return found.isEmpty();
  }

  boolean contains(int step) {
    return step != MetricSteps.NONE && found.get(step);
  }

  /** Adds the steps of the counted spans that have weights. */
  void add(SpanColumnTable spans, RowSet counted) {
    // Rules use windows, and have no response that could report sampling.
    if (steps.areWindows() || counted.isEmpty() || contains(steps.ofAll(spans.startRange()))) {
      return;
    }
    double[] weights = spans.samplingWeights();
    if (weights.length > 0) {
      StepCursor cursor = new StepCursor(steps, spans);
      for (int row = counted.next(0); row >= 0; row = counted.next(row + 1)) {
        int step = weights[row] > 1 ? cursor.of(row) : MetricSteps.NONE;
        if (step != MetricSteps.NONE) {
          found.set(step);
        }
      }
    }
  }

  /** Adds another instance with the same steps. */
  public void add(WeightedSteps other) {
    found.or(other.found);
  }

  /** Adds some steps of another instance, which are also steps of this one. */
  public void add(WeightedSteps other, MetricSteps taken) {
    int from = other.steps.of(taken.unixNanos(0));
    int to = steps.of(taken.unixNanos(0));
    other.found.get(from, from + taken.count()).stream().forEach(step -> found.set(to + step));
  }

  /** Must end a partial result, because it writes nothing if there are no such steps. */
  void encode(ByteOutput out) {
    if (!isEmpty()) {
      out.byteString(found.toByteArray());
    }
  }

  void merge(ByteInput in) {
    if (in.remaining() > 0) {
      found.or(BitSet.valueOf(in.byteString()));
    }
  }
}

package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.Counts;
import io.heliograph.traceql.evaluation.ValueSummary;
import io.heliograph.traceql.syntax.MetricExpr;
import org.jspecify.annotations.Nullable;

/** The aggregate of one series' spans, by step. Confined to one thread. */
sealed interface StepState {

  void add(int step, double value);

  /** Adds what another one of the same kind knows. */
  void merge(StepState other);

  static StepState of(MetricExpr.Function function, Steps steps, Memory memory) {
    return switch (function) {
      case RATE, COUNT -> new Numbers(new Counts(memory::take));
      case MIN, MAX, AVERAGE, SUM -> {
        memory.take((long) steps.count() * Integer.BYTES);
        yield new Summaries(new ValueSummary[steps.count()], memory);
      }
      case QUANTILE, HISTOGRAM -> {
        memory.take((long) steps.count() * Integer.BYTES);
        yield new Histograms(new Counts[steps.count()], memory);
      }
    };
  }

  /** How many spans there are. */
  record Numbers(Counts counts) implements StepState {
    @Override
    public void add(int step, double value) {
      counts.add(step, 1);
    }

    @Override
    public void merge(StepState other) {
      counts.add(((Numbers) other).counts);
    }
  }

  /**
   * Extremes and sums.
   *
   * @param bySteps null for steps without a value
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Summaries(@Nullable ValueSummary[] bySteps, Memory memory) implements StepState {

    private ValueSummary at(int step) {
      ValueSummary summary = bySteps[step];
      if (summary == null) {
        memory.take(ValueSummary.SIZE_BYTES);
        summary = new ValueSummary();
        bySteps[step] = summary;
      }
      return summary;
    }

    @Override
    public void add(int step, double value) {
      at(step).add(value);
    }

    @Override
    public void merge(StepState other) {
      @Nullable ValueSummary[] others = ((Summaries) other).bySteps;
      for (int step = 0; step < others.length; step++) {
        if (others[step] != null) {
          at(step).add(others[step]);
        }
      }
    }
  }

  /**
   * How many values are in each of {@link Buckets}.
   *
   * @param bySteps null for steps without a value
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Histograms(@Nullable Counts[] bySteps, Memory memory) implements StepState {

    private Counts at(int step) {
      Counts counts = bySteps[step];
      if (counts == null) {
        counts = new Counts(memory::take);
        bySteps[step] = counts;
      }
      return counts;
    }

    @Override
    public void add(int step, double value) {
      at(step).add(Buckets.of(value), 1);
    }

    @Override
    public void merge(StepState other) {
      @Nullable Counts[] others = ((Histograms) other).bySteps;
      for (int step = 0; step < others.length; step++) {
        if (others[step] != null) {
          at(step).add(others[step]);
        }
      }
    }
  }
}

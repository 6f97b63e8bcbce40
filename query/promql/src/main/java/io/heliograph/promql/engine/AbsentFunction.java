package io.heliograph.promql.engine;

import io.heliograph.promql.aggregation.PartialVector;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Implements {@code absent} and {@code absent_over_time}: 1 at steps where no series has a value.
 */
final class AbsentFunction {

  private AbsentFunction() {}

  /**
   * @param absent the argument, from which the labels are derived
   * @param series evaluates the argument
   */
  static void give(
      Expr absent,
      EvaluationSteps steps,
      EvaluationPlan.Evaluation series,
      Consumer<SeriesValues> sink) {
    BitSet present = new BitSet();
    series.evaluate(one -> one.values().addPresent(present));
    StepValues values = new StepValues(steps.count());
    for (int step = 0; step < steps.count(); step++) {
      if (!present.get(step)) {
        values.set(step, 1);
      }
    }
    new SeriesValues(labels(absent.bare()), false, values).emitTo(sink);
  }

  /** Merges the results of all shards: series are absent where they are absent on every shard. */
  static void merge(List<PartialVector> shards, Consumer<SeriesValues> sink) {
    List<SeriesValues> absent = shards.stream().flatMap(one -> one.series().stream()).toList();
    if (absent.isEmpty() || absent.size() < shards.size()) {
      return;
    }
    SeriesValues first = absent.getFirst();
    StepValues values = new StepValues(first.values().steps());
    IntStream.range(0, values.steps())
        .filter(step -> absent.stream().allMatch(one -> one.values().isPresent(step)))
        .forEach(step -> values.set(step, 1));
    first.with(values).emitTo(sink);
  }

  private static Labels labels(Expr absent) {
    return switch (absent) {
      case VectorSelector selector -> labels(selector.matchers());
      case MatrixSelector matrix -> labels(matrix.series().matchers());
      default -> Labels.EMPTY;
    };
  }

  /** The labels that have exactly one matcher, which is an equality matcher. */
  private static Labels labels(List<LabelMatcher> matchers) {
    Labels labels = Labels.EMPTY;
    for (LabelMatcher matcher : matchers) {
      String name = matcher.name();
      boolean isOnly =
          matchers.stream().filter(other -> other.name().equals(name)).limit(2).count() == 1;
      if (isOnly
          && matcher.kind() == LabelMatcher.Kind.EQUAL
          && !name.equals(LabelMatcher.METRIC_NAME)) {
        labels = labels.with(name, matcher.value());
      }
    }
    return labels;
  }
}

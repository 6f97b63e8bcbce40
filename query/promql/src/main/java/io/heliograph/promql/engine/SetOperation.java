package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.VectorMatching;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The set operators {@code and}, {@code or} and {@code unless}. Confined to one thread. */
final class SetOperation {

  /** The left side is streamed, unless it is small enough to be evaluated first and buffered. */
  private static final int BUFFERED_BYTES_MAX = 4 << 20;

  private static final int SERIES_BYTES = 512;

  private final Evaluator evaluator;

  private final Binary binary;
  private final UnaryOperator<Labels> signature;
  private final EvaluationSteps steps;

  /** By match group, the steps at which the filtering side has a value. */
  private final Map<Labels, BitSet> present = new HashMap<>();

  SetOperation(Evaluator evaluator, Binary binary, EvaluationSteps steps) {
    this.evaluator = evaluator;

    this.binary = binary;
    VectorMatching matching = binary.matching().orElseThrow();
    this.signature = Labels.projection(!matching.isOn(), matching.labels());
    this.steps = steps;
  }

  void evaluate(Consumer<SeriesValues> sink) {
    if (binary.operator() == BinaryOperator.OR) {
      SeriesMerger merger = new SeriesMerger(evaluator.context());
      Consumer<SeriesValues> noted = this::note;
      evaluator.vector(binary.left(), steps, noted.andThen(merger::add)::accept);
      evaluator.vector(binary.right(), steps, series -> emitWhere(false, series, merger::add));
      merger.give(sink);
      return;
    }
    boolean isAnd = binary.operator() == BinaryOperator.AND;
    SeriesSink filtered = series -> emitWhere(isAnd, series, sink);
    JoinPlan plan = new JoinPlan(evaluator, binary.matching().orElseThrow(), steps);
    int bufferedMax = BUFFERED_BYTES_MAX / (SERIES_BYTES + Double.BYTES * steps.count());
    if (plan.isSmaller(binary.left(), binary.right(), bufferedMax)) {
      evaluateLeftFirst(plan, filtered);
      return;
    }
    evaluator.vector(binary.right(), steps, this::note);
    if (isAnd) {
      plan.evaluateMatching(binary.left(), present.keySet(), false, filtered);
    } else {
      evaluator.vector(binary.left(), steps, filtered);
    }
  }

  private void evaluateLeftFirst(JoinPlan plan, SeriesSink filtered) {
    List<SeriesValues> left = new ArrayList<>();
    evaluator.vector(binary.left(), steps, series -> left.add(evaluator.context().kept(series)));
    Set<Labels> groups = new HashSet<>();
    left.forEach(series -> groups.add(signature.apply(series.labels())));
    plan.evaluateMatching(binary.right(), groups, false, this::note);
    left.forEach(filtered);
  }

  private void note(SeriesValues series) {
    Labels labels = signature.apply(series.labels());
    series.values().addPresent(present.computeIfAbsent(labels, this::newGroup));
  }

  private BitSet newGroup(Labels labels) {
    evaluator.context().reserve(labels, steps.count() / Byte.SIZE);
    return new BitSet();
  }

  private void emitWhere(boolean isPresent, SeriesValues series, Consumer<SeriesValues> sink) {
    BitSet presentSteps = present.getOrDefault(signature.apply(series.labels()), new BitSet());
    StepValues values = new StepValues(steps.count());
    for (int step = 0; step < steps.count(); step++) {
      if (presentSteps.get(step) == isPresent) {
        values.take(step, series.values());
      }
    }
    series.with(values).emitTo(sink);
  }
}

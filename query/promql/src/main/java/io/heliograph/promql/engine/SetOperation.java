package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.VectorMatching;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The set operators {@code and}, {@code or} and {@code unless}. Confined to one thread. */
final class SetOperation {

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
    evaluator.vector(binary.right(), steps, this::note);
    boolean isPresent = binary.operator() == BinaryOperator.AND;
    evaluator.vector(binary.left(), steps, series -> emitWhere(isPresent, series, sink));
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

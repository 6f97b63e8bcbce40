package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.ActiveSteps;
import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramSum;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.BinaryOperator.Kind;

/**
 * A binary operator applied to the values of two series.
 *
 * @param isBool whether a comparison returns 0 or 1 instead of filtering
 */
record ElementOperation(
    BinaryOperator operator,
    boolean isBool,
    PromqlQuery.Settings settings,
    AnnotationReporter notes,
    EvaluationBudget budget) {

  /** Whether the operator changes the values, so that the metric name is dropped. */
  boolean changesValues() {
    return isBool || operator.kind() == Kind.ARITHMETIC;
  }

  /**
   * Computes the results at the steps where both sides have a value.
   *
   * @param kept the side whose value a true comparison returns
   */
  StepValues apply(StepValues left, StepValues right, StepValues kept) {
    ActiveSteps both = left.active().intersection(right.active());
    StepValues result = new StepValues(left.steps(), both);
    boolean isPlain =
        operator.kind() == Kind.ARITHMETIC && !left.hasHistograms() && !right.hasHistograms();
    for (int step = both.from(); step < both.to(); step++) {
      if (isPlain) {
        if (left.isFloat(step) && right.isFloat(step)) {
          result.set(step, settings.calculate(operator, left.floatAt(step), right.floatAt(step)));
        }
      } else if (left.isPresent(step) && right.isPresent(step)) {
        apply(left, right, kept, step, result);
        budget.reserveIfWide(result.histogramBytes(step));
      }
    }
    return result;
  }

  private void apply(
      StepValues left, StepValues right, StepValues kept, int step, StepValues result) {
    if (operator.kind() == Kind.COMPARISON && left.isFloat(step) == right.isFloat(step)) {
      compare(left, right, kept, step, result);
    } else if (left.isFloat(step) && right.isFloat(step) && operator.kind() == Kind.ARITHMETIC) {
      result.set(step, settings.calculate(operator, left.floatAt(step), right.floatAt(step)));
    } else if (left.isHistogram(step) && right.isHistogram(step)) {
      histograms(left.histogramAt(step), right.histogramAt(step), step, result);
    } else if (left.isHistogram(step) && right.isFloat(step)) {
      scale(left.histogramAt(step), right.floatAt(step), step, result);
    } else if (operator == BinaryOperator.MULTIPLY) {
      result.set(step, right.histogramAt(step).times(left.floatAt(step)));
    } else {
      reject(kind(left, step), kind(right, step));
    }
  }

  private static String kind(StepValues values, int step) {
    return values.isFloat(step) ? "float" : "histogram";
  }

  private void reject(String left, String right) {
    notes.info(
        "incompatible sample types encountered for binary operator \"%s\": %s %s %s"
            .formatted(operator.text(), left, operator.text(), right));
  }

  private void compare(
      StepValues left, StepValues right, StepValues kept, int step, StepValues result) {
    boolean isTrue;
    if (left.isFloat(step)) {
      isTrue = operator.isTrue(left.floatAt(step), right.floatAt(step));
    } else if (operator == BinaryOperator.EQUAL || operator == BinaryOperator.NOT_EQUAL) {
      boolean isSame = left.histogramAt(step).equalsIgnoringHints(right.histogramAt(step));
      isTrue = isSame == (operator == BinaryOperator.EQUAL);
    } else {
      reject("histogram", "histogram");
      return;
    }
    if (isBool) {
      result.set(step, isTrue ? 1 : 0);
    } else if (isTrue) {
      result.take(step, kept);
    }
  }

  private void histograms(FloatHistogram left, FloatHistogram right, int step, StepValues result) {
    if (operator != BinaryOperator.ADD && operator != BinaryOperator.SUBTRACT) {
      reject("histogram", "histogram");
    } else if (left.isCompatibleWith(right)) {
      result.set(step, operator == BinaryOperator.ADD ? sum(left, right) : difference(left, right));
    } else {
      notes.warn("incompatible bucket layout encountered for binary operator " + operator.text());
    }
  }

  private FloatHistogram sum(FloatHistogram left, FloatHistogram right) {
    return noted(new HistogramSum(left).add(right), "addition");
  }

  private FloatHistogram difference(FloatHistogram left, FloatHistogram right) {
    return noted(new HistogramSum(left).subtract(right), "subtraction")
        .withResetHint(CounterResetHint.GAUGE);
  }

  private FloatHistogram noted(HistogramSum sum, String name) {
    notes.summed(sum, name);
    return sum.total();
  }

  private void scale(FloatHistogram histogram, double number, int step, StepValues result) {
    switch (operator) {
      case MULTIPLY -> result.set(step, histogram.times(number));
      case DIVIDE -> result.set(step, histogram.dividedBy(number));
      case TRIM_UPPER -> result.set(step, histogram.keepBelow(number));
      case TRIM_LOWER -> result.set(step, histogram.keepAbove(number));
      default -> reject("histogram", "float");
    }
  }
}

package io.heliograph.traceql.metrics;

import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.traceql.syntax.Arithmetic;
import io.heliograph.traceql.syntax.FieldOperator;
import java.util.stream.DoubleStream;

/** The 95 % confidence interval of each step of a series. The arrays must not be modified. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Bounds(double[] lower, double[] upper) {

  /** For an exact series. */
  static final Bounds NONE = new Bounds(new double[0], new double[0]);

  public boolean isPresent() {
    return lower.length > 0;
  }

  /**
   * The extremes of an operator over the intervals of its operands. That is too wide for operands
   * whose errors cancel, but never too narrow.
   */
  static EstimatedValue calculate(
      FieldOperator operator, EstimatedValue left, EstimatedValue right) {
    double value = Arithmetic.calculate(operator, left.value(), right.value());
    if (Double.isNaN(value) || (left.lower() == left.upper() && right.lower() == right.upper())) {
      return EstimatedValue.exact(value);
    }
    boolean isMonotonic =
        switch (operator) {
          case ADD, SUBTRACT, MULTIPLY -> true;
          case DIVIDE -> right.lower() >= 0 || right.upper() < 0;
          default -> false;
        };
    if (!isMonotonic) {
      return new EstimatedValue(value, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    }
    // A corner such as zero times infinity has no value, and lies between its neighbours.
    var corners =
        DoubleStream.of(left.lower(), left.value(), left.upper())
            .flatMap(a ->
                DoubleStream.of(right.lower(), right.value(), right.upper())
                    .map(b ->
                        operator == FieldOperator.DIVIDE
                            ? a / b
                            : Arithmetic.calculate(operator, a, b)))
            .filter(corner -> !Double.isNaN(corner))
            .summaryStatistics();
    return new EstimatedValue(value, corners.getMin(), corners.getMax());
  }
}

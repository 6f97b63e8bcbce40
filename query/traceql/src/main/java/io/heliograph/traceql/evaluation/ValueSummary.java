package io.heliograph.traceql.evaluation;

/** The count, minimum, maximum and sum of numbers, independent of their order. */
final class ValueSummary {

  private final ExactSum sum = new ExactSum();
  private long count;
  private double min = Double.NaN;
  private double max = Double.NaN;

  void add(double value) {
    sum.add(value);
    min = count == 0 ? value : Math.min(min, value);
    max = count == 0 ? value : Math.max(max, value);
    count++;
  }

  long count() {
    return count;
  }

  /** Returns NaN if there are no numbers, as do the methods below. */
  double min() {
    return min;
  }

  double max() {
    return max;
  }

  double sum() {
    return count == 0 ? Double.NaN : sum.value();
  }

  double average() {
    return sum() / count;
  }
}

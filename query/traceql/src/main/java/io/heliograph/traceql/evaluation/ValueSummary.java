package io.heliograph.traceql.evaluation;

/** Count, extremes and sum of some numbers, whatever order they come in. */
public final class ValueSummary {

  /** Memory of one, with its sum. */
  public static final int SIZE_BYTES = 112;

  private final ExactSum sum = new ExactSum();
  private long count;
  private double min = Double.NaN;
  private double max = Double.NaN;

  public void add(double value) {
    sum.add(value);
    min = count == 0 ? value : Math.min(min, value);
    max = count == 0 ? value : Math.max(max, value);
    count++;
  }

  public void add(ValueSummary other) {
    if (other.count > 0) {
      sum.add(other.sum);
      min = count == 0 ? other.min : Math.min(min, other.min);
      max = count == 0 ? other.max : Math.max(max, other.max);
      count += other.count;
    }
  }

  public long count() {
    return count;
  }

  /** The least number; NaN if there is none, like the others. */
  public double min() {
    return min;
  }

  public double max() {
    return max;
  }

  public double sum() {
    return count == 0 ? Double.NaN : sum.value();
  }

  public double average() {
    return sum() / count;
  }
}

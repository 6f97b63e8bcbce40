package io.heliograph.wire.metric;

/**
 * A view of the fields that the points of both histogram types share. A sum, minimum or maximum
 * that was not sent is 0.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public abstract sealed class BucketedPointView extends PointView
    permits HistogramPointView, ExponentialHistogramPointView {

  long count;
  boolean hasSum;
  double sum;
  boolean hasMin;
  double min;
  boolean hasMax;
  double max;

  BucketedPointView() {}

  final void clearTotals() {
    count = 0;
    hasSum = false;
    sum = 0;
    hasMin = false;
    min = 0;
    hasMax = false;
    max = 0;
  }

  /** Number of values, unsigned. */
  public final long count() {
    return count;
  }

  public final boolean hasSum() {
    return hasSum;
  }

  public final double sum() {
    return sum;
  }

  public final boolean hasMin() {
    return hasMin;
  }

  public final double min() {
    return min;
  }

  public final boolean hasMax() {
    return hasMax;
  }

  public final double max() {
    return max;
  }
}

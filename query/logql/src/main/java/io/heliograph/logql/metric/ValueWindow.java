package io.heliograph.logql.metric;

import java.util.Arrays;

/** Keeps all values in range, of which a quantile is asked for. Confined to one thread. */
final class ValueWindow implements SlidingWindow {

  private final double quantile;

  /** Values in range are from {@code start} up to {@code end}. */
  private double[] values = new double[8];

  /** By value: the first step whose range doesn't have it any more. */
  private int[] behind = new int[8];

  private int start;
  private int end;

  ValueWindow(double quantile) {
    this.quantile = quantile;
  }

  @Override
  public void add(int stepBehind, long unixNanos, double value) {
    if (end == values.length) {
      makeRoom();
    }
    values[end] = value;
    behind[end] = stepBehind;
    end++;
  }

  /** Moves the values to the begin, of longer arrays if they take more than a half. */
  private void makeRoom() {
    int length = 2 * (end - start) > values.length ? 2 * values.length : values.length;
    double[] moved = new double[length];
    int[] movedBehind = new int[length];
    System.arraycopy(values, start, moved, 0, end - start);
    System.arraycopy(behind, start, movedBehind, 0, end - start);
    values = moved;
    behind = movedBehind;
    end -= start;
    start = 0;
  }

  @Override
  public void moveTo(int step) {
    while (start < end && behind[start] <= step) {
      start++;
    }
  }

  @Override
  public boolean isEmpty() {
    return start == end;
  }

  /** Between two values if need be; infinite for a quantile that is none. */
  @Override
  public double value(long endUnixNanos) {
    if (quantile < 0 || quantile > 1) {
      return quantile < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    double[] sorted = Arrays.copyOfRange(values, start, end);
    Arrays.sort(sorted);
    double rank = quantile * (sorted.length - 1);
    int lower = (int) rank;
    int upper = Math.min(lower + 1, sorted.length - 1);
    double weight = rank - lower;
    return sorted[lower] * (1 - weight) + sorted[upper] * weight;
  }

  @Override
  public long sizeBytes() {
    return (long) (Double.BYTES + Integer.BYTES) * values.length;
  }
}

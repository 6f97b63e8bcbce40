package io.heliograph.promql.evaluation;

import static java.util.Objects.requireNonNull;

import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.Staleness;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The values of a series at every step: a float, a histogram or no value. Confined to one thread.
 */
public final class StepValues {

  /** The sentinel for a step without a float. */
  public static final double NOTHING = Staleness.MARKER;

  private final double[] floats;

  /** Allocated when the first histogram is set. */
  private @Nullable FloatHistogram @Nullable [] histograms;

  public StepValues(int steps) {
    floats = new double[steps];
    Arrays.fill(floats, NOTHING);
  }

  /** A number at every step. */
  public static StepValues of(double[] numbers) {
    StepValues values = new StepValues(numbers.length);
    System.arraycopy(numbers, 0, values.floats, 0, numbers.length);
    return values;
  }

  /** Returns a single-step copy with the value of the given step. */
  public StepValues at(int step) {
    StepValues value = new StepValues(1);
    value.take(0, step, this);
    return value;
  }

  /** The approximate memory of the values. */
  public long sizeBytes() {
    long bytes = 48 + 8L * floats.length;
    for (int step = 0; histograms != null && step < floats.length; step++) {
      FloatHistogram histogram = histograms[step];
      bytes += 8 + (histogram == null ? 0 : histogram.sizeBytes());
    }
    return bytes;
  }

  /** Number of steps. */
  public int steps() {
    return floats.length;
  }

  public boolean isFloat(int step) {
    return !Staleness.isMarker(floats[step]);
  }

  public boolean isHistogram(int step) {
    return histograms != null && histograms[step] != null;
  }

  public boolean isPresent(int step) {
    return isFloat(step) || isHistogram(step);
  }

  /** Adds the steps that have a value. */
  public void addPresent(BitSet to) {
    for (int step = 0; step < floats.length; step++) {
      if (isPresent(step)) {
        to.set(step);
      }
    }
  }

  /** Whether there is a value at any step. */
  public boolean hasAny() {
    for (int step = 0; step < floats.length; step++) {
      if (isPresent(step)) {
        return true;
      }
    }
    return false;
  }

  /** Whether there is a number at any step. */
  public boolean hasFloats() {
    for (double value : floats) {
      if (!Staleness.isMarker(value)) {
        return true;
      }
    }
    return false;
  }

  /** Whether there is a histogram at any step. */
  public boolean hasHistograms() {
    return histograms != null;
  }

  public double floatAt(int step) {
    return floats[step];
  }

  /** The histogram of a step that has one. */
  public FloatHistogram histogramAt(int step) {
    return requireNonNull(requireNonNull(histograms)[step]);
  }

  public void set(int step, double value) {
    floats[step] = value;
  }

  public void set(int step, FloatHistogram value) {
    if (histograms == null) {
      histograms = new FloatHistogram[floats.length];
    }
    histograms[step] = value;
  }

  /** Copies the value at a step from {@code from}, if it has one. */
  public void take(int step, StepValues from) {
    take(step, step, from);
  }

  /** Copies the value at {@code fromStep} of {@code from} to {@code step}, if there is one. */
  public void take(int step, int fromStep, StepValues from) {
    if (from.isHistogram(fromStep)) {
      set(step, from.histogramAt(fromStep));
    } else {
      floats[step] = from.floats[fromStep];
    }
  }
}

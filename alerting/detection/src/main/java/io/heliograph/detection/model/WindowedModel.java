package io.heliograph.detection.model;

import java.util.List;
import java.util.function.Function;

/**
 * A signal whose score is the highest of several {@linkplain Window windows}.
 *
 * <p>A short window finds a large change within seconds, but has too few calls to prove a small
 * one. A long window proves the small change, but dilutes the start of a large one. So each signal
 * is summed at the three time scales of {@link Decay}.
 *
 * <p>Example: a change of one standard deviation per step lasts for hours. Without drift, it ends
 * up 3 standard deviations from the baseline in the shortest window, 7.7 in the next, and 19 in the
 * longest. With a threshold of 5.8, only the longer two report it.
 *
 * <p>At high traffic, even a negligible change is significant. A window therefore counts only if it
 * is also {@linkplain #isReportable reportable}.
 */
abstract sealed class WindowedModel extends SignalModel
    permits TrafficModel, ErrorModel, DurationModel {

  /** A window within this many standard deviations scores 0, which saves most logarithms. */
  private static final double NORMAL = 1.5;

  /** The most by which other operations can multiply the score of one. */
  private static final double CORROBORATION_MAX = 1.5;

  /**
   * The factor on a joint score at the shortest time scale. A service has one joint score but many
   * single ones, so the joint score has fewer chances to be high by accident.
   */
  private static final double JOINT_WEIGHT = 1.1;

  /** An operation needs this score to be corroborated. */
  private static final double SUSPECT = 2.5;

  /** The highest score of the last step, including changes that are too small to report. */
  private double highest;

  abstract int windows();

  /** The window's time scale is its index modulo {@link Decay#SCALES}. */
  abstract Window window(int index);

  /** The most that a window's {@linkplain Window#weight weight} exceeds 1. */
  abstract double bonus(int window);

  /** The distance of a window from its baseline, positive in the anomalous direction. */
  abstract double excess(Window window);

  /** The {@link #excess(Window) excess} in standard deviations. */
  abstract double score(Window window);

  /** Whether a window has enough calls, and differs by the minimum change. */
  abstract boolean isReportable(Window window);

  /** Whether the score is high enough for other operations to confirm it. */
  final boolean isSuspect() {
    return highest >= SUSPECT;
  }

  /** Sets the score from the windows. */
  final void scoreWindows() {
    deviations = 0;
    highest = 0;
    for (int i = 0; i < windows(); i++) {
      Window window = window(i);
      double score = weighted(window, i);
      highest = Math.max(highest, score);
      if (score > deviations && isReportable(window)) {
        deviations = score;
      }
    }
  }

  private double weighted(Window window, int index) {
    double excess = excess(window);
    return excess > 0 && square(excess) > square(NORMAL) * window.variance()
        ? window.weight(bonus(index)) * score(window)
        : 0;
  }

  /**
   * Scores the same signal of a service's operations together, which finds a shared fault that each
   * has too few calls to show. The joint score goes to the most anomalous operation.
   */
  static <T> void corroborate(List<T> operations, Function<T, WindowedModel> signal) {
    WindowedModel worst = signal.apply(operations.getFirst());
    for (T operation : operations) {
      WindowedModel model = signal.apply(operation);
      worst = model.highest > worst.highest ? model : worst;
    }
    if (worst.highest < SUSPECT) {
      return;
    }
    for (int i = 0; i < worst.windows(); i++) {
      Window sum = Window.NONE;
      for (T operation : operations) {
        sum = sum.plus(signal.apply(operation).window(i));
      }
      double weight = i % Decay.SCALES == 0 ? JOINT_WEIGHT : 1;
      double score = Math.min(weight * worst.weighted(sum, i), CORROBORATION_MAX * worst.highest);
      if (score > worst.deviations && worst.isReportable(sum)) {
        worst.deviations = score;
      }
    }
  }
}

package io.heliograph.query.baseline;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.query.alert.ValueSeries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The baseline of a series, trained on its values at five-minute intervals over the previous two
 * weeks. The training times do not depend on a chart's steps or a rule's evaluation times, so
 * charts and rules agree.
 */
public final class BaselineTraining {

  /** The interval between training samples. */
  public static final int STEP_SECONDS = 300;

  private static final long STEP_MILLIS = Duration.ofSeconds(STEP_SECONDS).toMillis();
  private static final long HISTORY_MILLIS = Duration.ofDays(14).toMillis();

  private BaselineTraining() {}

  /** The training times needed for the baseline in a range. */
  public static EvaluationSteps history(long startUnixMillis, long endUnixMillis) {
    long first = following(Math.max(0, startUnixMillis - HISTORY_MILLIS) - 1);
    return EvaluationSteps.between(first, Math.max(first, lastBefore(endUnixMillis)), STEP_MILLIS);
  }

  /** The training times after the last trained one and before an end; empty if there are none. */
  public static Optional<EvaluationSteps> next(long learnedUnixMillis, long endUnixMillis) {
    long first = following(learnedUnixMillis);
    long last = lastBefore(endUnixMillis);
    return first > last
        ? Optional.empty()
        : Optional.of(EvaluationSteps.between(first, last, STEP_MILLIS));
  }

  private static long following(long unixMillis) {
    return (Math.floorDiv(unixMillis, STEP_MILLIS) + 1) * STEP_MILLIS;
  }

  private static long lastBefore(long unixMillis) {
    return Math.floorDiv(unixMillis - 1, STEP_MILLIS) * STEP_MILLIS;
  }

  /**
   * Returns the baseline range at each time, trained on the values before it.
   *
   * @param history values at the times of {@link #history}
   * @param unixMillis the times, in ascending order
   */
  public static List<Optional<BaselineRange>> of(ValueSeries history, long[] unixMillis) {
    GaugeModel model = new GaugeModel(STEP_SECONDS);
    List<Optional<BaselineRange>> baselines = new ArrayList<>(unixMillis.length);
    int next = 0;
    for (long time : unixMillis) {
      while (next < history.values().length && history.unixMillis()[next] < time) {
        model.learn(history.unixMillis()[next] / 1_000, history.values()[next]);
        next++;
      }
      baselines.add(model.baseline(time / 1_000));
    }
    return baselines;
  }
}

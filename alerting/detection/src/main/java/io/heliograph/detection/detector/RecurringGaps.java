package io.heliograph.detection.detector;

import io.heliograph.detection.model.State;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;

/**
 * Learns how long a tenant is normally silent, for example while its only collector restarts. As
 * with a nightly job, a gap becomes normal when it has occurred twice.
 *
 * <p>Without such gaps, a silence opens an incident after 1 min. After gaps of 2 and 3 min within
 * four weeks, it does so after 2.5 min: the second-longest gap, and a margin of 30 s.
 */
final class RecurringGaps {

  /** Without recurring gaps, silence is an incident after one minute. */
  private static final int DEFAULT_ALERT_STEPS = 6;

  /** A gap of more than ten minutes is never normal. */
  private static final int GAP_STEPS_MAX = 60;

  /** With fewer spans per step, empty steps occur by chance. */
  private static final int BUSY_SPANS_MIN = 10;

  private static final int MARGIN_STEPS = 3;
  private static final long RETENTION_SECONDS = 28 * 86_400;
  private static final int GAPS_MAX = 16;

  private record Gap(long endUnixSeconds, int steps) {}

  /** Oldest first. */
  private final Deque<Gap> gaps = new ArrayDeque<>();

  private boolean wasBusy;
  private int emptySteps;

  /** Records the empty steps between two busy ones. */
  void step(long unixSeconds, long spans) {
    if (spans == 0) {
      emptySteps = Math.min(GAP_STEPS_MAX + 1, emptySteps + 1);
      return;
    }
    boolean isBusy = spans >= BUSY_SPANS_MIN;
    if (wasBusy
        && isBusy
        && emptySteps + MARGIN_STEPS > DEFAULT_ALERT_STEPS
        && emptySteps <= GAP_STEPS_MAX) {
      gaps.addLast(new Gap(unixSeconds, emptySteps));
    }
    wasBusy = isBusy;
    emptySteps = 0;
    if (gaps.size() > GAPS_MAX) {
      gaps.removeFirst();
    }
  }

  /** The number of silent steps that open an incident. */
  int alertSteps(long unixSeconds) {
    return gaps.stream()
        .filter(gap -> unixSeconds - gap.endUnixSeconds <= RETENTION_SECONDS)
        .map(gap -> gap.steps + MARGIN_STEPS)
        .sorted(Comparator.reverseOrder())
        .skip(1)
        .findFirst()
        .orElse(DEFAULT_ALERT_STEPS);
  }

  void transfer(State state) {
    wasBusy = state.of(wasBusy);
    emptySteps = state.of(emptySteps);
    gaps.addAll(
        state.all(
            gaps,
            GAPS_MAX,
            () -> new Gap(0, 0),
            gap -> new Gap(state.of(gap.endUnixSeconds), state.of(gap.steps))));
  }
}

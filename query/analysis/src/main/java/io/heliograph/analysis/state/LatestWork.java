package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * The facts of a {@link RequestHistory} that are needed to relate incidents and calls to it. Times
 * are Unix nanoseconds. Immutable.
 *
 * @param start that of the work on which the state rests
 * @param pauseNanos the time for which there has been no work, in whole steps
 * @param steps the last step with work, and all in which a recovery can be reported
 */
record LatestWork(
    WorkKind kind,
    long start,
    long pauseNanos,
    String pauseText,
    List<TimeRange> steps,
    Baseline errors) {

  /** Whether some calls fail more often than the baseline. */
  boolean isFailing(Share calls) {
    return errors.proves(calls);
  }

  /** Whether the work lasted until about this time. */
  boolean wasActiveAt(long time) {
    return kind.isEvidence() && steps.getLast().endUnixNanos() > time - 5 * MINUTE;
  }

  /** This time, or the end of the pause that follows it: only work can show a recovery. */
  long resumedAfter(long time) {
    long next =
        steps.stream()
            .filter(step -> step.endUnixNanos() > time + MINUTE)
            .mapToLong(TimeRange::startUnixNanos)
            .findFirst()
            .orElse(time);
    return next - time >= 2 * MINUTE ? next : time;
  }
}

package io.heliograph.analysis.state;

import java.time.Duration;
import java.util.List;

/** Periods and positions in a subject's steps of work, oldest first. Times are in nanoseconds. */
final class WorkSteps {

  static final long MINUTE = Duration.ofMinutes(1).toNanos();

  /** The period with steps of a minute, for which a recovery is reported. */
  static final long RECENT = 15 * MINUTE;

  private WorkSteps() {}

  /** The first of the latest steps that together have so many samples, if there are that many. */
  static int latest(List<Requests> steps, double samples) {
    int first = steps.size() - 1;
    for (Share sum = steps.get(first).errors(); first > 0 && sum.samples() < samples; ) {
      sum = sum.plus(steps.get(--first).errors());
    }
    return first;
  }

  /** The first step that starts at or after a time, or else the number of steps. */
  static int firstFrom(List<Requests> steps, long time) {
    return (int) steps.stream().filter(step -> step.start() < time).count();
  }
}

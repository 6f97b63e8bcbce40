package io.heliograph.analysis.state;

import io.heliograph.api.v1.SubjectState.State;
import java.util.List;
import java.util.Optional;

/**
 * Judges the errors of a rare job by its last runs.
 *
 * <p>Statistics need several runs, and a nightly job has one per day. Its users ask only whether
 * the work got done. So a success ends a failure, and a failure counts once no retry has succeeded
 * for two hours. For example, runs that fail at 05:00, 05:05 and 05:10 are no fault after a success
 * at 05:15. Times are Unix nanoseconds. Immutable.
 *
 * @param failed the steps since the last success
 * @param isRare whether it has at most one run per ten minutes
 */
record LastRuns(List<Requests> failed, boolean isRare, Pause pause) {

  private static final long RETRY_WAIT = 2 * Timeline.HOUR;
  private static final long RARE_MIN = 9 * WorkSteps.MINUTE;

  static LastRuns of(WorkKind kind, List<Requests> steps, Pause pause) {
    if (kind != WorkKind.RUNS) {
      return new LastRuns(List.of(), false, pause);
    }
    int first = steps.size();
    while (first > 0 && steps.get(first - 1).errors().ratio() > 0.999) {
      first--;
    }
    double runs = steps.stream().mapToDouble(Requests::count).sum();
    boolean isRare =
        pause.interval() >= RARE_MIN
            || (steps.getLast().count() < Requests.FEW
                && (runs - 1) * RARE_MIN
                    <= (double) (steps.getLast().end() - steps.getFirst().start()));
    return new LastRuns(steps.subList(first, steps.size()), isRare, pause);
  }

  boolean hasSucceeded() {
    return isRare && failed.isEmpty();
  }

  /** A failure matters until the next run, or for a day or one gap if that run is unknown. */
  boolean hasFailed() {
    return isRare
        && !failed.isEmpty()
        && (pause.due().isPresent()
            || pause.nanos()
                < Math.max(Timeline.DAY, failed.getLast().end() - failed.getFirst().end()));
  }

  /** Without a schedule, a failed span can be a single command or a startup. */
  Optional<Symptom> symptom(long now) {
    return hasFailed()
            && pause.timetable().isPresent()
            && now - failed.getFirst().end() >= RETRY_WAIT
        ? Optional.of(
            new Symptom(
                State.STATE_FAILING, text(), failed.getFirst().start(), Symptom.ONGOING, ""))
        : Optional.empty();
  }

  String text() {
    long count = Math.round(failed.stream().mapToDouble(Requests::samples).sum());
    return count <= 1 ? "the last run failed" : "the last " + count + " runs failed";
  }
}

package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.StateFigures;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.detection.model.SparseRun;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Decides which abnormal states are worth an incident.
 *
 * <p>The states know no daily pattern, so a service that is slow every morning would notify every
 * morning. A busy service with a trained detector is therefore left to that detector, unless a
 * tenth of its requests fail. Any other service notifies if it is slow or silent, or if its error
 * ratio rises by one percentage point and quadruples: from 0 to 1%, or from 1% to 4%.
 *
 * @param isTrained whether the detector has a daily pattern for a service
 * @param areMostSilent a market's close or an outage of the Collector, which the detector tells
 *     apart. Then only the silence of a scheduled job counts
 * @param isLargeTenant whether there are so many states that some are always abnormal by chance
 */
record StateSeverity(Predicate<String> isTrained, boolean areMostSilent, boolean isLargeTenant) {

  /** Smaller error ratios are left to a trained detector, which knows how much they vary. */
  private static final double CRITICAL_ERRORS = 0.1;

  /** From this rate, a trained detector judges latency and traffic by the time of day. */
  private static final double BUSY_PER_SECOND = 0.1;

  private static final int SMALL_TENANT_MAX = 100;

  /** Five times the evidence that a state needs. */
  private static final int REQUESTS_MIN = 100;

  private static final int ERRORS_MIN = 15;

  /** Changes of this size need no more evidence. */
  private static final double GROSS_ERRORS = 0.5;

  private static final int GROSS_SLOWDOWN = 5;

  /** Random requests can look like a shorter schedule, but not for an hour after it stops. */
  private static final long PERIOD_NANOS_MIN = Duration.ofMinutes(15).toNanos();

  private static final long OVERDUE_SECONDS_MIN = 3_600;

  static StateSeverity of(WorkStates.Abnormal states, Predicate<String> isTrained) {
    long silent =
        states.states().stream()
            .filter(one -> one.getState() == SubjectState.State.STATE_SILENT)
            .count();
    return new StateSeverity(
        isTrained, 2 * silent > states.activeCount(), states.activeCount() > SMALL_TENANT_MAX);
  }

  /**
   * Whether a state has enough evidence to open an incident. Twenty missing requests can be three
   * missing bursts, which occurs dozens of times per day among 1,200 healthy services and
   * environments.
   */
  boolean isBeyondChance(SubjectState state, long unixNanos) {
    if (!isLargeTenant || state.getPeriodNanos() >= PERIOD_NANOS_MIN) {
      return true;
    }
    StateFigures current = state.getCurrent();
    double seconds = (unixNanos - state.getSinceUnixNano()) / 1e9;
    double requests = current.getRequestsPerSecond() * seconds;
    return switch (state.getState()) {
      case STATE_FAILING ->
          current.getErrorRatio() > GROSS_ERRORS
              || current.getErrorRatio() * requests >= ERRORS_MIN;
      case STATE_SILENT ->
          state.getBaseline().getRequestsPerSecond() * seconds >= REQUESTS_MIN
              || (state.getPeriodNanos() > 0 && seconds >= OVERDUE_SECONDS_MIN);
      default ->
          requests >= REQUESTS_MIN
              || current.getP50Nanos() >= GROSS_SLOWDOWN * state.getBaseline().getP50Nanos();
    };
  }

  boolean isSevere(SubjectState state) {
    boolean isBusy = state.getBaseline().getRequestsPerSecond() >= BUSY_PER_SECOND;
    boolean hasPattern = isBusy && isTrained.test(state.getNode().getName());
    double errors = state.getCurrent().getErrorRatio();
    double usualErrors = state.getBaseline().getErrorRatio();
    boolean isScheduled = state.getPeriodNanos() > 0 && !isBusy;
    return switch (state.getState()) {
      case STATE_FAILING ->
          errors >= CRITICAL_ERRORS
              || (!hasPattern && errors - usualErrors >= SparseRun.minRise(usualErrors));
      case STATE_SILENT -> !hasPattern && (isScheduled || !areMostSilent);
      default -> !hasPattern;
    };
  }
}

package io.heliograph.detection.detector;

import com.google.common.collect.Iterables;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.LocalStep;
import io.heliograph.detection.model.Monitor;
import io.heliograph.detection.model.OperationModel;
import io.heliograph.detection.model.Peers;
import io.heliograph.detection.model.SamplingHistory;
import io.heliograph.detection.model.ServiceStep;
import io.heliograph.detection.model.SignalModel;
import io.heliograph.detection.model.State;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** Everything that has been learned about one service: its operations and its other monitors. */
final class ServiceModels {

  /** In an incomplete step, an operation below this share of its baseline may have lost spans. */
  private static final double COMPLETE_SHARE = 0.75;

  /**
   * A pause of this length does not count as training time for an operation with a shorter history,
   * because a few spans from yesterday are not a usable baseline.
   */
  private static final long LONG_PAUSE_SECONDS = 3_600;

  private final List<OperationModel> operations = new ArrayList<>();
  private final Monitors monitors = new Monitors();
  private final SamplingHistory sampling = new SamplingHistory();

  private Rates rates = Rates.NONE;

  /** The zone of the seasonal baselines. */
  private ZoneId zone = BusinessCalendar.UTC.zone();

  private long firstUnixSeconds;

  /**
   * The first step with a histogram or an error pattern; 0 before it. Earlier steps come from a
   * version without error patterns, so they do not show that a pattern is new.
   */
  private long patternsUnixSeconds;

  List<OperationModel> operations() {
    return operations;
  }

  Monitors monitors() {
    return monitors;
  }

  Iterable<Monitor> all() {
    return Iterables.concat(operations, monitors.all());
  }

  /** The monitors whose last step was scored. */
  List<Monitor> active() {
    List<Monitor> active = new ArrayList<>();
    for (Monitor monitor : all()) {
      if (!monitor.isIdle()) {
        active.add(monitor);
      }
    }
    return active;
  }

  boolean isEmpty() {
    return operations.isEmpty() && monitors.all().isEmpty();
  }

  void markPatternsAvailable(long unixSeconds) {
    patternsUnixSeconds = patternsUnixSeconds == 0 ? unixSeconds : patternsUnixSeconds;
  }

  long patternAgeSeconds(long unixSeconds) {
    return patternsUnixSeconds == 0 ? 0 : unixSeconds - patternsUnixSeconds;
  }

  /** Prepares for a step that has been counted. */
  void begin(LocalStep time, BusinessCalendar calendar) {
    firstUnixSeconds = firstUnixSeconds == 0 ? time.unixSeconds() : firstUnixSeconds;
    if (!calendar.zone().equals(zone)) {
      int ahead = calendar.secondsAheadOf(zone, time.unixSeconds());
      all().forEach(monitor -> monitor.shiftClock(ahead));
      zone = calendar.zone();
    }
    operations.forEach(operation -> operation.begin(time));
  }

  /** Adds the counts of a complete step to the {@link #rates}. */
  void measureRates() {
    double calls = 0;
    double callsPerSpan = 1;
    double baseline = 0;
    double drift = 0;
    for (OperationModel operation : operations) {
      baseline += operation.baselineCalls();
      drift += operation.driftCalls();
      calls += (double) operation.countedCalls();
      callsPerSpan = Math.max(callsPerSpan, operation.spanWeight());
    }
    rates = rates.next(calls, callsPerSpan, baseline, drift);
  }

  Rates rates() {
    return rates;
  }

  /** Takes the counts of the current step as the new level of traffic. */
  void acceptTraffic() {
    operations.forEach(OperationModel::acceptTraffic);
  }

  /** See {@link OperationModel#normalCalls}. */
  double normalCalls() {
    return operations.stream().mapToDouble(OperationModel::normalCalls).sum();
  }

  /** Scores the current step. */
  void step(TenantStep tenant, boolean hasNewVersion, DetectorSettings settings) {
    LocalStep time = tenant.time();
    ServiceStep step =
        new ServiceStep(
            time,
            settings.stepDeviations(),
            hasNewVersion,
            tenant.level(),
            load(),
            1,
            Peers.of(monitors.all()));
    List<OperationModel> trained = new ArrayList<>(operations.size());
    for (OperationModel operation : operations) {
      if (waits(operation, time.unixSeconds(), tenant.pauseSeconds())) {
        operation.skip();
      } else {
        operation.step(step);
        if (operation.isTrained(time.unixSeconds(), settings.learningSeconds())) {
          trained.add(operation);
        }
      }
    }
    OperationModel.corroborate(trained, step);
    ServiceStep sampled = step.withSamplingRise(sampling.step(operations));
    for (Monitor monitor : monitors.all()) {
      monitor.begin(time);
      monitor.step(sampled);
    }
  }

  /**
   * Whether a new operation skips this step because the whole tenant has no spans. A long pause
   * also postpones its training.
   */
  private static boolean waits(OperationModel operation, long unixSeconds, long pauseSeconds) {
    boolean isYoung =
        unixSeconds - pauseSeconds - operation.firstUnixSeconds() < LONG_PAUSE_SECONDS;
    if (pauseSeconds == 0 || !isYoung) {
      return false;
    }
    if (pauseSeconds >= LONG_PAUSE_SECONDS) {
      operation.postponeTraining(pauseSeconds == LONG_PAUSE_SECONDS ? pauseSeconds : Step.SECONDS);
    }
    return true;
  }

  /** The traffic of the current step as a multiple of the normal one; at least 1. */
  private double load() {
    double counted = 0;
    double normal = 0;
    for (OperationModel operation : operations) {
      counted += (double) operation.countedCalls();
      normal += operation.normalCalls();
    }
    return Math.max(1, counted / (normal + 3 * Math.sqrt(normal) + 3));
  }

  /** Scores only the operations that do not seem to have lost spans, and returns them. */
  List<OperationModel> stepIncomplete(
      TenantStep tenant, boolean hasNewVersion, DetectorSettings settings) {
    List<OperationModel> complete =
        operations.stream()
            .filter(one -> one.countedCalls() >= COMPLETE_SHARE * one.baselineCalls())
            .toList();
    ServiceStep step =
        new ServiceStep(
            tenant.time(),
            settings.stepDeviations(),
            hasNewVersion,
            tenant.level(),
            1,
            1,
            Peers.NONE);
    complete.forEach(Monitor::stayActive);
    complete.forEach(operation -> operation.step(step));
    discardCounts();
    return complete;
  }

  /** Discards the counts of the current step. */
  void discardCounts() {
    all().forEach(Monitor::discardCounts);
  }

  /** Discards a step in which spans are missing. It does not count as training time. */
  void discardAsMissing(long unixSeconds, DetectorSettings settings) {
    for (OperationModel operation : operations) {
      operation.discardAsMissing();
      if (!operation.isTrained(unixSeconds, settings.learningSeconds())) {
        operation.postponeTraining(Step.SECONDS);
      }
    }
    discardCounts();
  }

  /** Whether a trained operation has a baseline for this time of day. */
  boolean hasSeasonalBaseline(LocalStep time, DetectorSettings settings) {
    return operations.stream()
        .anyMatch(one ->
            one.hasSeasonalBaseline()
                && one.isTrained(time.unixSeconds(), settings.learningSeconds()));
  }

  /** The baseline and the count of the current step. Operations in training have no baseline. */
  MissingSpansDetector.Load load(String service, LocalStep time, DetectorSettings settings) {
    double baseline = 0;
    long counted = 0;
    for (OperationModel operation : operations) {
      if (operation.isTrained(time.unixSeconds(), settings.learningSeconds())) {
        baseline += operation.leastCalls();
        counted += operation.countedCalls();
      }
    }
    return new MissingSpansDetector.Load(service, time.isClosed() ? 0 : baseline, counted);
  }

  /**
   * Whether no operation is trained yet. A service without operations, such as one that sends only
   * logs, has the same training period.
   */
  boolean isTraining(long unixSeconds, DetectorSettings settings) {
    for (OperationModel operation : operations) {
      if (operation.isTrained(unixSeconds, settings.learningSeconds())) {
        return false;
      }
    }
    return !operations.isEmpty() || !hasTrained(firstUnixSeconds, unixSeconds, settings);
  }

  private static boolean hasTrained(long since, long unixSeconds, DetectorSettings settings) {
    return since > 0 && unixSeconds - since >= settings.learningSeconds();
  }

  boolean canAlert(
      Monitor monitor, SignalModel signal, long unixSeconds, DetectorSettings settings) {
    return monitor.isTrained(signal, unixSeconds, settings.learningSeconds())
        && !isTraining(unixSeconds, settings)
        && (signal.signal() != DetectionSignal.SURGE
            || hasTrained(patternsUnixSeconds, unixSeconds, settings));
  }

  /** Transfers the operations, which come first in every version of the state. */
  void transferOperations(State state) {
    operations.addAll(
        state.all(
            operations,
            () -> new OperationModel(Operation.NONE, 0),
            one -> (OperationModel) one.transfer(state)));
  }

  void transferMonitors(State state) {
    monitors.transfer(state);
    zone = BusinessCalendar.parseZone(state.of(zone.getId()));
    firstUnixSeconds = state.of(firstUnixSeconds);
    patternsUnixSeconds = state.of(patternsUnixSeconds);
    sampling.transfer(state);
    rates = rates.transfer(state);
  }
}

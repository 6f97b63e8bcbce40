package io.heliograph.detection.detector;

import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.tenant.Production;
import io.heliograph.detection.Cause;
import io.heliograph.detection.Decision;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ModelDrift;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Problem;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.ServiceSettings;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.model.Monitor;
import io.heliograph.detection.model.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scores a tenant's traffic in steps of 10 s, and turns anomalies into incidents. {@link
 * Environments} divides the traffic, and an {@link EnvironmentDetector} scores each part.
 *
 * <p>The same steps, decisions and calendars give the same result, bit for bit, also if the state
 * is encoded and decoded between them. Confined to one thread.
 */
public final class Detector {

  /** The time from the end of an anomaly until its alert closes. */
  public static final Duration RESOLVE_DELAY = Duration.ofSeconds(AlertState.RECOVERY_SECONDS);

  /** A longer gap between two steps is scored only for this long. */
  private static final long GAP_SECONDS_MAX = 7 * EnvironmentDetector.DAY_SECONDS;

  private ServiceSettings settings;
  private CalendarHistory calendars = CalendarHistory.NONE;
  private long maxBytes = Long.MAX_VALUE;
  private final Environments environments;
  private final IncidentEnvironments naming;

  private Detector(ServiceSettings initial) {
    settings = initial;
    environments = new Environments(() -> settings);
    naming = new IncidentEnvironments(environments);
  }

  public static Detector create(DetectorSettings settings) {
    return new Detector(ServiceSettings.all(settings));
  }

  /** Switches to new settings from the next step on, and keeps the trained state. */
  public void use(ServiceSettings newSettings) {
    settings = newSettings;
  }

  /** Sets the tenant's calendars. They are not part of the encoded state. */
  public void use(CalendarHistory newCalendars) {
    calendars = newCalendars;
  }

  /**
   * Adds no baselines beyond this {@link #sizeBytes}. The limit is not part of the encoded state.
   */
  public void limitMemory(long bytes) {
    maxBytes = bytes;
  }

  /** The memory of the baselines once they are trained. */
  public long sizeBytes() {
    return environments.all().stream().mapToLong(EnvironmentDetector::sizeBytes).sum();
  }

  /** Queues a decision for the first step that begins at or after its time. */
  public void decide(Decision decision) {
    EnvironmentDetector own = environments.findPeer(decision.service(), decision.environment());
    environments.all().stream()
        .filter(one -> one.equals(own) || decision.environment().isEmpty())
        .forEach(one -> one.decide(decision));
  }

  /**
   * Scores a step, then trains on it.
   *
   * @param step the step to score, which must be later than the previous step; the steps in between
   *     are scored as empty
   * @return the incidents that opened, gained a finding, changed their cause, merged, recovered,
   *     relapsed or closed in these steps; {@link #incidents} has the current values of all
   */
  public List<Incident> step(Step step) {
    long now = step.unixSeconds();
    if (now <= unixSeconds()) {
      throw new IllegalArgumentException(
          "step is out of order: " + now + " (expected: later than " + unixSeconds() + ")");
    }
    List<Incident> changed = new ArrayList<>();
    long gapEnd =
        allServices().findAny().isEmpty() ? 0 : Math.min(now, unixSeconds() + GAP_SECONDS_MAX);
    while (unixSeconds() + Step.SECONDS < gapEnd) {
      score(Step.empty(unixSeconds() + Step.SECONDS), changed);
    }
    score(step, changed);
    return changed;
  }

  private void score(Step step, List<Incident> changed) {
    environments.place(step);
    StepParts parts = new StepParts(step, environments);
    BusinessCalendar calendar = calendars.at(step.unixSeconds());
    EnvironmentDetector main = environments.main();
    if (main.isRetired()
        && environments.separate().stream().anyMatch(one -> one.pauseSeconds() == 0)) {
      main.endMissingSpans();
    }
    Map<EnvironmentDetector, Step> counted = count(parts, calendar);
    if (counted.size() > 1 && !step.isIncomplete()) {
      TrafficMoves.accept(environments.all());
    }
    Map<EnvironmentDetector, List<Incident>> found = new LinkedHashMap<>();
    counted.forEach((one, part) ->
        found.put(one, one.score(part, calendar, !one.equals(main) && naming.areAllMissing())));
    found.forEach((detector, all) -> all.forEach(one -> changed.add(naming.update(detector, one))));
    environments.prune();
  }

  /** Has each detector count its part, and returns the parts. The main detector is first. */
  private Map<EnvironmentDetector, Step> count(StepParts parts, BusinessCalendar calendar) {
    Map<EnvironmentDetector, Step> counted = new LinkedHashMap<>();
    long others = environments.separate().stream().mapToLong(EnvironmentDetector::sizeBytes).sum();
    for (EnvironmentDetector one : environments.all()) {
      boolean isMain = one.equals(environments.main());
      Step part = parts.of(one);
      others -= isMain ? 0 : one.sizeBytes();
      one.count(part, calendar, (isMain ? maxBytes : allowance(one)) - others);
      others += environments.separate().isEmpty() ? 0 : one.sizeBytes();
      counted.put(one, part);
    }
    return counted;
  }

  /** Staging must not take the memory that production needs, so it leaves a quarter free. */
  private long allowance(EnvironmentDetector detector) {
    boolean yields =
        !Production.includes(detector.environment())
            && !environments.main().services().all().isEmpty();
    return yields ? maxBytes / 4 * 3 : maxBytes;
  }

  private Stream<ServiceDetector> allServices() {
    return environments.all().stream().flatMap(one -> one.services().all().stream());
  }

  /** Maps each service with its environment. Those of the main detector are first. */
  private <T> Stream<T> map(
      Predicate<ServiceDetector> isWanted, BiFunction<ServiceDetector, String, T> view) {
    return environments.all().stream()
        .flatMap(detector ->
            detector.services().all().stream()
                .filter(isWanted)
                .map(service -> view.apply(service, environments.name(detector, service.name()))));
  }

  /** Whether training is paused in the first environment, because spans appear to be missing. */
  public boolean isStopped() {
    return environments.all().stream()
        .filter(one -> !one.services().all().isEmpty())
        .limit(1)
        .anyMatch(one -> one.ingest().isMissing());
  }

  /**
   * Learns each service's threshold multiplier from its last week, to apply from the next step.
   *
   * @param problems confirmed problems; alerts during these do not raise the threshold
   */
  public List<Decision.Limit> learnLimits(List<Problem> problems) {
    return map(
            _ -> true,
            (service, environment) ->
                new ThresholdLearner(settings.of(service.name()), unixSeconds(), problems)
                    .learn(service, environment))
        .toList();
  }

  /** The model drift indicators of each service, once for each of its environments. */
  public List<ModelDrift> modelDrifts() {
    return map(one -> !one.operations().isEmpty(), (one, _) -> one.modelDrift(unixSeconds()))
        .toList();
  }

  /** The detection health of each service in each environment, the busiest first. */
  public List<ServiceHealth> health() {
    return map(
            one -> !one.operations().isEmpty(),
            (one, environment) -> one.health(environment, unixSeconds(), settings.of(one.name())))
        .sorted(Comparator.comparingDouble(ServiceHealth::callsPerSecond).reversed())
        .toList();
  }

  /** Creates a detector with a copy of this detector's state for one service only. */
  public Detector only(String service) {
    Detector other = create(settings.of(service));
    other.calendars = calendars;
    other.environments.copy(service, environments);
    return other;
  }

  /**
   * Replaces a service's models with those of another detector. The service keeps its thresholds
   * and any open alert. Does nothing unless both detectors know the service.
   */
  public void retrain(String service, Detector other) {
    environments.retrain(service, other.environments, one -> sizeBytes() < allowance(one));
  }

  /**
   * The services whose environments share their baselines until they are {@linkplain #retrain
   * retrained}.
   */
  public List<String> servicesToSeparate() {
    return environments.toSeparate();
  }

  /** The names of the services that have baselines. */
  public List<String> services() {
    return allServices().map(ServiceDetector::name).distinct().toList();
  }

  /** Removes the baselines of some services, and closes their alerts. */
  public void forget(Predicate<String> names) {
    environments.all().forEach(one -> one.forget(names));
  }

  /**
   * Removes the baselines of idle error patterns that were deleted.
   *
   * @param deleted returns the deleted ones among some patterns
   */
  public void forgetErrorPatterns(UnaryOperator<Set<String>> deleted) {
    List<Monitors> all = allServices().map(one -> one.models().monitors()).toList();
    Set<String> idle =
        all.stream()
            .flatMap(monitors -> monitors.idlePatterns(unixSeconds()))
            .map(Operation::name)
            .collect(Collectors.toSet());
    if (!idle.isEmpty()) {
      Set<String> gone = deleted.apply(idle);
      all.forEach(monitors -> monitors.removePatterns(gone));
    }
  }

  /** The operations of a service that have a baseline, without their environments. */
  public List<Operation> operations(String service) {
    return environments.all().stream()
        .map(one -> one.services().find(service))
        .filter(Objects::nonNull)
        .flatMap(known -> known.operations().stream().map(Monitor::operation))
        .distinct()
        .toList();
  }

  /** The number of operations in the last step that were dropped because of the operation limit. */
  public int operationsOmitted() {
    return environments.all().stream().mapToInt(one -> one.services().operationsOmitted()).sum();
  }

  /** The use of the limits other than memory in the fullest environment, as of the last step. */
  public List<LimitUse> limitUses(String tenant) {
    Map<Limit, LimitUse> fullest = new LinkedHashMap<>();
    environments.all().stream()
        .flatMap(one -> one.limitUses(tenant))
        .forEach(use ->
            fullest.merge(
                use.limit(), use, BinaryOperator.maxBy(Comparator.comparingLong(LimitUse::used))));
    List<LimitUse> uses = new ArrayList<>(fullest.values());
    if (!environments.separate().isEmpty()) {
      uses.add(
          DetectorLimits.ENVIRONMENTS.ofTenant(
              tenant, environments.separate().size(), Environments.SEPARATE_MAX));
    }
    return List.copyOf(uses);
  }

  /** The open incidents, as they are now. */
  public List<Incident> incidents() {
    return environments.all().stream()
        .flatMap(detector -> detector.incidents().stream().map(one -> naming.named(detector, one)))
        .toList();
  }

  /**
   * Decides on a symptom from another source, such as a lasting state, as on its own findings.
   * Changes nothing, so the leader alone may call it.
   *
   * @param symptom the service, its signal and its environment
   * @return the cause of the open incident that it belongs to, or else the cause for a new one
   */
  public Cause explain(Cause symptom, long sinceUnixSeconds) {
    EnvironmentDetector own = environments.findPeer(symptom.name(), symptom.environment());
    return own == null ? symptom : own.explain(symptom, sinceUnixSeconds).in(symptom.environment());
  }

  /** When the last step began; 0 before the first. */
  public long unixSeconds() {
    return environments.main().unixSeconds();
  }

  /** Serializes the state for {@link #decode}. */
  public byte[] encode() {
    return StateFormat.encode(this::transfer);
  }

  /**
   * Restores a detector from its serialized state.
   *
   * @throws IllegalArgumentException if the state is corrupt or has an unknown version; the caller
   *     must then replay the history
   */
  public static Detector decode(DetectorSettings settings, byte[] state) {
    Detector detector = create(settings);
    StateFormat.decode(state, detector::transfer);
    return detector;
  }

  /** A copy in which some services have other names. A service whose name is taken is forgotten. */
  public Detector renamed(Map<String, String> renames) {
    forget(name -> renames.containsValue(name) && !renames.containsKey(name));
    environments.prune();
    Detector copy = new Detector(settings);
    copy.calendars = calendars;
    copy.maxBytes = maxBytes;
    StateFormat.decode(
        encode(),
        state -> {
          state.rename(renames);
          copy.transfer(state);
        });
    return copy;
  }

  private void transfer(State state) {
    environments.transfer(state);
    naming.transfer(state);
  }
}

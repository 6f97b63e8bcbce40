package io.heliograph.detection.detector;

import io.heliograph.base.limit.LimitUse;
import io.heliograph.detection.Cause;
import io.heliograph.detection.Decision;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ModelDrift;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Problem;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.ServiceSettings;
import io.heliograph.detection.Step;
import io.heliograph.detection.attribution.Attribution;
import io.heliograph.detection.attribution.CallGraph;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.calendar.LocalStep;
import io.heliograph.detection.incident.IncidentTracker;
import io.heliograph.detection.model.Monitor;
import io.heliograph.detection.model.OperationModel;
import io.heliograph.detection.model.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scores a tenant's traffic in steps of 10 s, and turns anomalies into incidents.
 *
 * <p>One fault is anomalous in many places: a failing database raises the errors of every service
 * that waits for it. A failing Collector makes all services look silent although none is. Users
 * need one incident for each of these. So a step passes through three stages:
 *
 * <ol>
 *   <li>{@link MissingSpansDetector} checks whether the counts can be trusted. If they cannot, no
 *       service is scored or trained.
 *   <li>A {@link ServiceDetector} for each service combines the scores of its models into evidence,
 *       which opens or closes the service's alert.
 *   <li>{@link IncidentTracker} puts the symptoms of one cause into one incident.
 * </ol>
 *
 * <p>Example: web calls checkout, which calls ledger. A tenth of ledger's requests fail from 12:00
 * to 12:10. The alerts of ledger and web open within a minute of each other, and share an incident.
 * Checkout was first deployed an hour ago, so it is still in training. By itself it would alert
 * only for a gross failure, but its errors come from ledger, so it <i>follows</i> that incident.
 * The alerts close five minutes after the errors end, at about 12:15, and the incident closes with
 * the last of them.
 *
 * <p>The same steps, decisions and calendars give the same result, bit for bit, also if the state
 * is encoded and decoded between them. Confined to one thread.
 */
public final class Detector {

  /** The time from the end of an anomaly until its alert closes. */
  public static final Duration RESOLVE_DELAY = Duration.ofSeconds(AlertState.RECOVERY_SECONDS);

  private static final int DAY_SECONDS = 86_400;

  /** A longer gap between two steps is scored only for this long. */
  private static final long GAP_SECONDS_MAX = 7 * DAY_SECONDS;

  private ServiceSettings settings;
  private CalendarHistory calendars = CalendarHistory.NONE;
  private final Attribution attribution = new Attribution();
  private final CallGraph calls = attribution.graph();
  private final MissingSpansDetector ingest = new MissingSpansDetector(calls);
  private final Services services = new Services();
  private final Producers producers = new Producers(services, calls);
  private final IncidentTracker incidents =
      new IncidentTracker(
          attribution, new ServiceSymptoms(services, name -> settings.of(name), this::unixSeconds));

  /** Decisions that are not yet applied, in arrival order. */
  private final List<Decision> decisions = new ArrayList<>();

  /** The start of the last step; 0 before the first. */
  private long unixSeconds;

  /** How long the tenant has had no spans, up to the end of the last step. */
  private long pauseSeconds;

  private long maxBytes = Long.MAX_VALUE;

  private Detector(ServiceSettings settings) {
    this.settings = settings;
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
    return services.sizeBytes();
  }

  /** Queues a decision for the first step that begins at or after its time. */
  public void decide(Decision decision) {
    decisions.add(decision);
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
    if (now <= unixSeconds) {
      throw new IllegalArgumentException(
          "step is out of order: " + now + " (expected: later than " + unixSeconds + ")");
    }
    List<Incident> changed = new ArrayList<>();
    long gapEnd = services.all().isEmpty() ? 0 : Math.min(now, unixSeconds + GAP_SECONDS_MAX);
    while (unixSeconds + Step.SECONDS < gapEnd) {
      changed.addAll(score(Step.empty(unixSeconds + Step.SECONDS)));
    }
    changed.addAll(score(step));
    return changed;
  }

  private List<Incident> score(Step step) {
    long now = step.unixSeconds();
    boolean isNewDay = now / DAY_SECONDS != unixSeconds / DAY_SECONDS;
    unixSeconds = now;
    if (isNewDay) {
      calls.forget(now);
      services.forget(now).forEach(service -> close(service, now));
    }
    services.makeRoom(now).forEach(service -> close(service, now));
    attribution.connect(step);
    long spans = services.count(step, settings.active().maxOperations(), maxBytes);
    pauseSeconds = spans > 0 ? 0 : pauseSeconds + Step.SECONDS;
    BusinessCalendar calendar = calendars.at(now);
    LocalStep time = calendar.step(now);
    services.all().forEach(service -> service.models().begin(time, calendar));
    applyDecisions();
    if (!step.isIncomplete()) {
      watchIngest(time, spans);
    }
    if (!ingest.isUnusable()) {
      TenantStep tenant = new TenantStep(time, pauseSeconds, services.medianLevel(), producers);
      Set<String> affected = incidents.affectedServices();
      scoreServices(tenant, step.isIncomplete(), affected);
      attribution.count(step, services::isMonitored, affected::contains, incidents.needsCauses());
    } else if (step.isIncomplete()) {
      services.all().forEach(service -> service.models().discardCounts());
    } else {
      services.all().forEach(this::discardAsMissing);
    }
    return incidents.finishStep(step);
  }

  /** Reports missing spans as an incident without a service. Training pauses meanwhile. */
  private void watchIngest(LocalStep time, long spans) {
    List<MissingSpansDetector.Load> loads = loads(time, spans);
    LongFunction<List<Finding>> since =
        start ->
            List.of(
                MissingSpansDetector.finding(
                    loads,
                    new Finding.Period(start, unixSeconds + Step.SECONDS),
                    settings.active().aloneDeviations()));
    switch (ingest.step(unixSeconds, spans, loads)) {
      case OPENED ->
          incidents.report("", unixSeconds, 1, since.apply(ingest.startUnixSeconds(unixSeconds)));
      case CLOSED ->
          incidents.close("", unixSeconds, unixSeconds - MissingSpansDetector.DELAY_SECONDS);
      case NONE -> {
        if (ingest.isStillMissing()) {
          incidents
              .startOf("")
              .ifPresent(start -> incidents.report("", unixSeconds, 1, since.apply(start)));
        }
      }
    }
  }

  /**
   * Without a seasonal baseline, a silence looks like a market's close, unless it interrupts a
   * fault. The traffic before it is then its baseline.
   */
  private List<MissingSpansDetector.Load> loads(LocalStep time, long spans) {
    boolean usesRecentTraffic =
        spans == 0
            && !time.isClosed()
            && (ingest.isUnusable() || incidents.hasOngoingFault(unixSeconds))
            && services.all().stream()
                .noneMatch(one -> one.models().hasSeasonalBaseline(time, settings.of(one.name())));
    return services.all().stream()
        .map(one ->
            usesRecentTraffic
                ? new MissingSpansDetector.Load(one.name(), one.baselineCalls(), 0)
                : one.models().load(one.name(), time, settings.of(one.name())))
        .toList();
  }

  private void discardAsMissing(ServiceDetector service) {
    DetectorSettings serviceSettings = settings.of(service.name());
    service.models().discardAsMissing(unixSeconds, serviceSettings);
    if (service.skip(1) == AlertState.Change.CLOSED) {
      close(service, unixSeconds);
    } else if (ingest.reportsSilence() && (service.isAlerting() || service.isFollowing())) {
      service.interruptSymptoms();
      updateAlert(service, serviceSettings);
    }
  }

  /** Whether training is paused because spans appear to be missing. */
  public boolean isStopped() {
    return ingest.isMissing();
  }

  private void applyDecisions() {
    for (Iterator<Decision> each = decisions.iterator(); each.hasNext(); ) {
      Decision decision = each.next();
      if (decision.unixSeconds() <= unixSeconds) {
        ServiceDetector service = services.find(decision.service());
        if (service != null) {
          service.decide(decision);
        }
        each.remove();
      }
    }
  }

  /**
   * A silent consumer counts as stalled only if its producers still have traffic. In a complete
   * step, all models therefore get their counts before a consumer is judged. Other services are
   * judged at once, while their models are in the CPU's cache. An incomplete step needs no such
   * order, because it does not score silent operations.
   */
  private void scoreServices(TenantStep tenant, boolean isIncomplete, Set<String> affected) {
    for (ServiceDetector service : services.all()) {
      if (service.isFollowing() && !service.isTraining(unixSeconds, settings.of(service.name()))) {
        close(service, unixSeconds);
      }
    }
    if (isIncomplete) {
      services
          .all()
          .forEach(one -> apply(one, one.stepIncomplete(tenant, settings.of(one.name()))));
      return;
    }
    List<ServiceDetector> consumers = new ArrayList<>();
    for (ServiceDetector service : services.all()) {
      service.observe(tenant, settings.of(service.name()));
      if (service.operations().stream().anyMatch(OperationModel::isConsumer)) {
        consumers.add(service);
      } else {
        apply(service, service.step(tenant, settings.of(service.name())));
      }
    }
    consumers.forEach(one -> apply(one, one.step(tenant, settings.of(one.name()))));
    services.all().forEach(one -> follow(one, affected.contains(one.name())));
  }

  private void apply(ServiceDetector service, AlertState.Change change) {
    DetectorSettings serviceSettings = settings.of(service.name());
    switch (change) {
      case OPENED -> {
        service.stopFollowing();
        updateAlert(service, serviceSettings);
      }
      case CLOSED -> close(service, unixSeconds);
      case NONE -> {
        if (service.isAlerting() || service.isFollowing()) {
          updateAlert(service, serviceSettings);
        }
      }
    }
  }

  private void updateAlert(ServiceDetector service, DetectorSettings serviceSettings) {
    List<Finding> findings = service.findings(unixSeconds, serviceSettings);
    incidents.report(service.name(), unixSeconds, service.evidence(), findings);
  }

  /**
   * A service in training opens an incident only for a gross failure. But while an incident affects
   * it, any anomalous errors are symptoms.
   */
  private void follow(ServiceDetector service, boolean isAffected) {
    DetectorSettings serviceSettings = settings.of(service.name());
    if (service.isFollowing()) {
      if (!isAffected || service.areSymptomsOver(serviceSettings)) {
        incidents.report(
            service.name(), unixSeconds, 0, service.endSymptoms(unixSeconds, serviceSettings));
        incidents.close(service.name(), unixSeconds, unixSeconds);
      }
    } else if (isAffected
        && !service.isAlerting()
        && service.isTraining(unixSeconds, serviceSettings)
        && service.isFailing(serviceSettings)) {
      service.follow(unixSeconds, serviceSettings);
      updateAlert(service, serviceSettings);
    }
  }

  private void close(ServiceDetector service, long now) {
    incidents.report(service.name(), now, 0, service.endSymptoms(now, settings.of(service.name())));
    incidents.close(service.name(), now, now - AlertState.RECOVERY_SECONDS);
  }

  /**
   * Learns each service's threshold multiplier from its last week, to apply from the next step.
   *
   * @param problems confirmed problems; alerts during these do not raise the threshold
   */
  public List<Decision.Limit> learnLimits(List<Problem> problems) {
    return services.all().stream()
        .map(service ->
            new ThresholdLearner(settings.of(service.name()), unixSeconds, problems).learn(service))
        .toList();
  }

  /** The model drift indicators of each service. */
  public List<ModelDrift> modelDrifts() {
    return services.withOperations().map(service -> service.modelDrift(unixSeconds)).toList();
  }

  /** Creates a detector with a copy of this detector's state for one service only. */
  public Detector only(String service) {
    Detector other = create(settings.of(service));
    other.unixSeconds = unixSeconds;
    other.calendars = calendars;
    ServiceDetector known = services.find(service);
    if (known != null) {
      other.services.add(known.copy());
    }
    return other;
  }

  /**
   * Replaces a service's models with those of another detector. The service keeps its thresholds
   * and any open alert. Does nothing unless both detectors know the service.
   */
  public void retrain(String service, Detector other) {
    ServiceDetector learned = other.services.find(service);
    if (learned != null) {
      services.retrain(learned.copy(), settings.active().maxOperations());
    }
  }

  /** The names of the services that have baselines. */
  public List<String> services() {
    return services.all().stream().map(ServiceDetector::name).toList();
  }

  /** Removes the baselines of some services, and closes their alerts. */
  public void forget(Predicate<String> names) {
    attribution.forget(names);
    services.remove(names).forEach(service -> close(service, unixSeconds));
  }

  /**
   * Removes the baselines of idle error patterns that were deleted.
   *
   * @param deleted returns the deleted ones among some patterns
   */
  public void forgetErrorPatterns(UnaryOperator<Set<String>> deleted) {
    List<Monitors> all = services.all().stream().map(one -> one.models().monitors()).toList();
    Set<String> idle =
        all.stream()
            .flatMap(monitors -> monitors.idlePatterns(unixSeconds))
            .map(Operation::name)
            .collect(Collectors.toSet());
    if (!idle.isEmpty()) {
      Set<String> gone = deleted.apply(idle);
      all.forEach(monitors -> monitors.removePatterns(gone));
    }
  }

  /** The detection health of each service, the busiest first. */
  public List<ServiceHealth> health() {
    return services
        .withOperations()
        .map(service -> service.health(unixSeconds, settings.of(service.name())))
        .sorted(Comparator.comparingDouble(ServiceHealth::callsPerSecond).reversed())
        .toList();
  }

  /** The operations of a service that have a baseline. */
  public List<Operation> operations(String service) {
    ServiceDetector known = services.find(service);
    return known == null ? List.of() : known.operations().stream().map(Monitor::operation).toList();
  }

  /** The number of operations in the last step that were dropped because of the operation limit. */
  public int operationsOmitted() {
    return services.operationsOmitted();
  }

  /** The use of the limits other than memory, as of the last step. */
  public List<LimitUse> limitUses(String tenant) {
    return Stream.concat(
            services.limitUses(tenant, settings.active().maxOperations(), unixSeconds).stream(),
            Stream.of(
                DetectorLimits.EDGES.ofTenant(tenant, calls.edgeCount(), CallGraph.EDGES_MAX)))
        .toList();
  }

  /** The open incidents, as they are now. */
  public List<Incident> incidents() {
    return incidents.incidents(unixSeconds);
  }

  /**
   * Decides on a symptom from another source, such as a lasting state, as on its own findings.
   * Changes nothing, so the leader alone may call it.
   *
   * @param symptom the service, its signal and its environment
   * @return the cause of the open incident that it belongs to, or else the cause for a new one
   */
  public Cause explain(Cause symptom, long sinceUnixSeconds) {
    return incidents.explain(symptom, sinceUnixSeconds, unixSeconds);
  }

  /** When the last step began; 0 before the first. */
  public long unixSeconds() {
    return unixSeconds;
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
    unixSeconds = state.of(unixSeconds);
    services.transferOmitted(state);
    attribution.transfer(state);
    incidents.transfer(state);
    ingest.transfer(state);
    services.transfer(state);
    decisions.addAll(
        state.all(
            decisions,
            () -> new Decision.Expected(0, ""),
            one -> StateFormat.transfer(one, state)));
    pauseSeconds = state.of(pauseSeconds);
  }
}

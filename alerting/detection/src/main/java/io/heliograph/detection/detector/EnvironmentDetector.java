package io.heliograph.detection.detector;

import io.heliograph.base.limit.LimitUse;
import io.heliograph.detection.Cause;
import io.heliograph.detection.Decision;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceSettings;
import io.heliograph.detection.Step;
import io.heliograph.detection.attribution.Attribution;
import io.heliograph.detection.attribution.CallGraph;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.LocalStep;
import io.heliograph.detection.incident.IncidentTracker;
import io.heliograph.detection.model.OperationModel;
import io.heliograph.detection.model.State;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Scores the traffic of one environment, and turns anomalies into incidents. Its steps and its
 * results have no environment: {@link Detector} removes and restores that.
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
 * <p>Confined to one thread.
 */
final class EnvironmentDetector {

  static final int DAY_SECONDS = 86_400;

  /** Empty for the {@linkplain Environments main detector}. */
  private final String environment;

  private final Supplier<ServiceSettings> settings;
  private final Attribution attribution = new Attribution();
  private final CallGraph calls = attribution.graph();
  private final MissingSpansDetector ingest = new MissingSpansDetector(calls);
  private final Services services = new Services();
  private final Producers producers = new Producers(services, calls);
  private final IncidentTracker incidents;

  /** Decisions that are not yet applied, in arrival order. */
  private final List<Decision> decisions = new ArrayList<>();

  /** The start of the last step; 0 before the first. */
  private long unixSeconds;

  /** How long the environment has had no spans, up to the end of the last step. */
  private long pauseSeconds;

  /** The spans of the step that was counted. Not serialized: it is read only during that step. */
  private long spans;

  EnvironmentDetector(String environment, Supplier<ServiceSettings> settings) {
    this.environment = environment;
    this.settings = settings;
    this.incidents =
        new IncidentTracker(
            attribution,
            new ServiceSymptoms(services, this::settings, this::unixSeconds),
            environment);
  }

  String environment() {
    return environment;
  }

  Services services() {
    return services;
  }

  boolean has(String service) {
    return services.find(service) != null;
  }

  boolean isTraining(String service) {
    ServiceDetector found = services.find(service);
    return found != null && found.isTraining(unixSeconds, settings(service));
  }

  long pauseSeconds() {
    return pauseSeconds;
  }

  int edgeCount() {
    return calls.edgeCount();
  }

  private DetectorSettings settings(String service) {
    return settings.get().of(service);
  }

  /** The memory of the baselines once they are trained. */
  long sizeBytes() {
    return services.sizeBytes();
  }

  /** Queues a decision for the first step that begins at or after its time. */
  void decide(Decision decision) {
    decisions.add(decision);
  }

  /**
   * Passes the counts of a step to the models. {@link #score} must follow.
   *
   * @param maxBytes the {@link #sizeBytes} beyond which no baseline is added
   */
  void count(Step step, BusinessCalendar calendar, long maxBytes) {
    long now = step.unixSeconds();
    boolean isNewDay = now / DAY_SECONDS != unixSeconds / DAY_SECONDS;
    unixSeconds = now;
    if (isNewDay) {
      calls.forget(now);
      services.forget(now).forEach(service -> close(service, now));
    }
    services.makeRoom(now).forEach(service -> close(service, now));
    attribution.connect(step);
    spans = services.count(step, settings.get().active().maxOperations(), maxBytes);
    pauseSeconds = spans > 0 ? 0 : pauseSeconds + Step.SECONDS;

    LocalStep time = calendar.step(now);
    services.all().forEach(service -> service.models().begin(time, calendar));
    applyDecisions();
    if (!step.isIncomplete()) {
      services.all().forEach(service -> service.models().measureRates());
    }
  }

  /**
   * Scores the step that was counted, trains on it, and returns the incidents that have changed.
   *
   * @param isCovered whether another detector reports that the spans of all environments are
   *     missing
   */
  List<Incident> score(Step step, BusinessCalendar calendar, boolean isCovered) {
    LocalStep time = calendar.step(unixSeconds);
    if (!step.isIncomplete()) {
      watchIngest(time, isCovered);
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

  /**
   * Reports missing spans as an incident without a service. Training pauses meanwhile. A separate
   * detector waits while that of the main one covers it.
   */
  private void watchIngest(LocalStep time, boolean isCovered) {
    List<MissingSpansDetector.Load> loads = loads(time);
    AlertState.Change change = ingest.step(unixSeconds, spans, loads);
    boolean isSeparate = !environment.isEmpty();
    if (change == AlertState.Change.CLOSED || (isSeparate && isRetired())) {
      endMissingSpans();
    } else if (ingest.isStillMissing()) {
      OptionalLong start = incidents.startOf("");
      if (start.isPresent() || (isSeparate ? !isCovered : change == AlertState.Change.OPENED)) {
        Finding.Period period =
            new Finding.Period(
                start.orElse(ingest.startUnixSeconds(unixSeconds)), unixSeconds + Step.SECONDS);
        double deviations = settings.get().active().aloneDeviations();
        incidents.report(
            "", unixSeconds, 1, List.of(MissingSpansDetector.finding(loads, period, deviations)));
      }
    }
  }

  /** Whether it has had no spans for so long that the environment has probably been removed. */
  boolean isRetired() {
    return pauseSeconds >= DAY_SECONDS;
  }

  void endMissingSpans() {
    incidents.close("", unixSeconds, unixSeconds - MissingSpansDetector.DELAY_SECONDS);
  }

  /**
   * Without a seasonal baseline, a silence looks like a market's close, unless it interrupts a
   * fault. The traffic before it is then its baseline.
   */
  private List<MissingSpansDetector.Load> loads(LocalStep time) {
    boolean usesRecentTraffic =
        spans == 0
            && !time.isClosed()
            && (ingest.isUnusable() || incidents.hasOngoingFault(unixSeconds))
            && services.all().stream()
                .noneMatch(one -> one.models().hasSeasonalBaseline(time, settings(one.name())));
    return services.all().stream()
        .map(one ->
            usesRecentTraffic
                ? new MissingSpansDetector.Load(one.name(), one.baselineCalls(), 0)
                : one.models().load(one.name(), time, settings(one.name())))
        .toList();
  }

  private void discardAsMissing(ServiceDetector service) {
    DetectorSettings serviceSettings = settings(service.name());
    service.models().discardAsMissing(unixSeconds, serviceSettings);
    if (service.skip(1) == AlertState.Change.CLOSED) {
      close(service, unixSeconds);
    } else if (ingest.reportsSilence() && (service.isAlerting() || service.isFollowing())) {
      service.interruptSymptoms();
      updateAlert(service, serviceSettings);
    }
  }

  MissingSpansDetector ingest() {
    return ingest;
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
      if (service.isFollowing() && !service.isTraining(unixSeconds, settings(service.name()))) {
        close(service, unixSeconds);
      }
    }
    if (isIncomplete) {
      services.all().forEach(one -> apply(one, one.stepIncomplete(tenant, settings(one.name()))));
      return;
    }
    List<ServiceDetector> consumers = new ArrayList<>();
    for (ServiceDetector service : services.all()) {
      service.observe(tenant, settings(service.name()));
      if (service.operations().stream().anyMatch(OperationModel::isConsumer)) {
        consumers.add(service);
      } else {
        apply(service, service.step(tenant, settings(service.name())));
      }
    }
    consumers.forEach(one -> apply(one, one.step(tenant, settings(one.name()))));
    services.all().forEach(one -> follow(one, affected.contains(one.name())));
  }

  private void apply(ServiceDetector service, AlertState.Change change) {
    DetectorSettings serviceSettings = settings(service.name());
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
    DetectorSettings serviceSettings = settings(service.name());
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
    incidents.report(service.name(), now, 0, service.endSymptoms(now, settings(service.name())));
    incidents.close(service.name(), now, now - AlertState.RECOVERY_SECONDS);
  }

  /** Copies one service from another detector, with its thresholds and its alert. */
  void copy(String service, EnvironmentDetector source) {
    unixSeconds = source.unixSeconds;
    ServiceDetector known = source.services.find(service);
    if (known != null) {
      services.add(known.copy());
    }
  }

  /** Removes the baselines of some services, and closes their alerts. */
  void forget(Predicate<String> names) {
    attribution.forget(names);
    services.remove(names).forEach(service -> close(service, unixSeconds));
  }

  /** The use of the limits other than memory, as of the last step. */
  Stream<LimitUse> limitUses(String tenant) {
    return Stream.concat(
        services.limitUses(tenant, settings.get().active().maxOperations(), unixSeconds).stream(),
        Stream.of(DetectorLimits.EDGES.ofTenant(tenant, edgeCount(), CallGraph.EDGES_MAX)));
  }

  /** The open incidents, as they are now. */
  List<Incident> incidents() {
    return incidents.incidents(unixSeconds);
  }

  /** See {@link Detector#explain}. */
  Cause explain(Cause symptom, long sinceUnixSeconds) {
    return incidents.explain(symptom, sinceUnixSeconds, unixSeconds);
  }

  /** When the last step began; 0 before the first. */
  long unixSeconds() {
    return unixSeconds;
  }

  EnvironmentDetector transfer(State state) {
    unixSeconds = state.of(unixSeconds);
    services.transferOmitted(state);
    attribution.transfer(state);
    incidents.transfer(state);
    ingest.transfer(state);
    services.transfer(state);
    decisions.addAll(
        state.all(
            decisions,
            () -> new Decision.Expected(0, "", ""),
            one -> StateFormat.transfer(one, state)));
    pauseSeconds = state.of(pauseSeconds);
    return this;
  }
}

package io.heliograph.alertingruntime.detection.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.StateFigures;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.detection.detector.Detector;
import io.heliograph.detection.model.SparseRun;
import io.heliograph.query.detection.IncidentStates;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens an incident for a service whose abnormal state lasts, if the detector has not. Thread-safe.
 *
 * <p>The detector compares steps of ten seconds with a baseline. An hourly job fills one step in
 * 360, and a service that has failed since its first request has failure as its baseline. The
 * states judge both, so they decide here too: a job that fails at 01:00, 02:00 and 03:00 is failing
 * from its third run, and gets its incident five minutes later.
 *
 * <p>The states know no daily pattern, and show changes that need not wake anybody. A state
 * therefore notifies only if it is severe, and not where the detector knows better.
 */
public final class StateIncidents {

  private static final Logger log = LoggerFactory.getLogger(StateIncidents.class);

  /** The time between two checks of a tenant. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  /** Longer than a restart, and than the detector takes for a busy service. */
  private static final long LASTING_NANOS = Duration.ofMinutes(5).toNanos();

  /** Each update of the figures is a new version of the document. */
  private static final long REFRESH_NANOS = Duration.ofMinutes(10).toNanos();

  private static final long RENEWAL_NANOS = Duration.ofHours(1).toNanos();

  /** Smaller error ratios are left to a trained detector, which knows how much they vary. */
  private static final double CRITICAL_ERRORS = 0.1;

  /** From this rate, a trained detector judges latency and traffic by the time of day. */
  private static final double BUSY_PER_SECOND = 0.1;

  /** Bounds the documents and notifications of a tenant in which everything fails. */
  private static final int OPEN_MAX = 100;

  private final Incidents incidents;
  private final IncidentNotifier notifier;

  /** By tenant, service and environment: since when this server has seen an abnormal state. */
  private final Map<String, Map<List<String>, Long>> firstSeen = new ConcurrentHashMap<>();

  private final Map<String, Long> skipped = new ConcurrentHashMap<>();

  /** The tenants whose last check was skipped. */
  private final Set<String> paused = ConcurrentHashMap.newKeySet();

  /**
   * @param incidents writes through the leader's log
   */
  public StateIncidents(Incidents incidents, IncidentNotifier notifier) {
    this.incidents = incidents;
    this.notifier = notifier;
  }

  /** Registers the metric of skipped checks. */
  public void register(Meter meter) {
    meter
        .counterBuilder("heliograph.detection.state_checks.skipped")
        .setDescription("Checks of lasting states that were skipped because spans were unreadable")
        .setUnit("{check}")
        .buildWithCallback(measurement ->
            skippedChecks()
                .forEach((tenant, count) ->
                    measurement.record(
                        count, Attributes.of(AttributeKey.stringKey("tenant"), tenant))));
  }

  /** By tenant, since this server started. */
  public Map<String, Long> skippedChecks() {
    return Map.copyOf(skipped);
  }

  /** Counts a check that cannot run, and logs the first of a series. */
  public void skip(String tenant, String reason) {
    skipped.merge(tenant, 1L, Long::sum);
    if (paused.add(tenant)) {
      log.warn("incidents of lasting states are paused for tenant {}: {}", tenant, reason);
    }
  }

  /**
   * Opens, updates and closes the incidents of a tenant.
   *
   * @param states nothing changes unless they are complete
   * @param isTrained whether the detector has a daily pattern for a service
   */
  public void check(
      String tenant, WorkStates.Abnormal states, Predicate<String> isTrained, long unixNanos)
      throws InterruptedException {
    if (!states.isComplete()) {
      skip(tenant, "some spans could not be read; `heliograph services` shows why");
      return;
    }
    if (paused.remove(tenant)) {
      log.info("incidents of lasting states have resumed for tenant {}", tenant);
    }
    long now = unixNanos - unixNanos % StoredSteps.NANOS_PER_SECOND;
    Map<List<String>, Long> seen = observe(tenant, states.states(), now);
    List<Incident> known = incidents.stream(tenant).toList();
    List<Incident> open =
        known.stream()
            .filter(one -> IncidentStates.isOfState(one) && one.getClosedUnixNano() == 0)
            .toList();
    List<SubjectState> abnormal = new ArrayList<>();
    for (SubjectState state : states.states()) {
      Optional<Incident> accepting = known.stream().filter(one -> accepts(one, state)).findAny();
      if (accepting.isPresent()) {
        renew(tenant, accepting.get(), now);
      } else {
        abnormal.add(state);
      }
    }
    for (Incident incident : open) {
      Optional<SubjectState> state =
          abnormal.stream().filter(one -> isAbout(incident, one)).findAny();
      write(
          tenant,
          state.map(one -> continued(incident, one, now)).orElseGet(() -> ended(incident, now)),
          now);
    }
    boolean areMostSilent = areMostSilent(states);
    List<SubjectState> due =
        abnormal.stream()
            .filter(state -> now - state.getSinceUnixNano() >= LASTING_NANOS)
            .filter(state -> now - seen.getOrDefault(subject(state), now) >= LASTING_NANOS)
            .filter(state -> isSevere(state, isTrained, areMostSilent))
            .filter(state -> known.stream().noneMatch(one -> reports(one, state, now)))
            .limit(Math.max(0, OPEN_MAX - open.size()))
            .toList();
    for (SubjectState state : due) {
      write(tenant, opened(state, now), now);
    }
  }

  /**
   * A state can be old when it is first seen. A run that was due at 03:00 is overdue since then,
   * although after a restart at 03:20 its span may still be in a Collector's queue.
   */
  private Map<List<String>, Long> observe(String tenant, List<SubjectState> states, long now) {
    Map<List<String>, Long> before = firstSeen.getOrDefault(tenant, Map.of());
    Map<List<String>, Long> seen = new HashMap<>();
    states.forEach(one -> seen.put(subject(one), before.getOrDefault(subject(one), now)));
    firstSeen.put(tenant, seen);
    return seen;
  }

  private static List<String> subject(SubjectState state) {
    return List.of(state.getNode().getName(), state.getEnvironment());
  }

  /**
   * Whether the incident of a state reports the same fault as a finding of the detector. Findings
   * have no environment, so errors that begin during an incident of staging may be production's.
   */
  static boolean covers(Incident incident, IncidentFinding finding) {
    long latestStart =
        incident.getEnvironment().isEmpty()
            ? IncidentStates.end(incident)
            : incident.getOpenedUnixNano();
    return IncidentStates.isOfState(incident)
        && incident.getFindings(0).getService().equals(finding.getService())
        && IncidentStates.stateOf(incident.getFindings(0)) == IncidentStates.stateOf(finding)
        && finding.getStartUnixNano() <= latestStart
        && (finding.getEndUnixNano() == 0
            || finding.getEndUnixNano() > incident.getStartUnixNano());
  }

  private static DetectedSignal signal(SubjectState state) {
    return switch (state.getState()) {
      case STATE_FAILING -> DetectedSignal.DETECTED_SIGNAL_ERRORS;
      case STATE_SLOW -> DetectedSignal.DETECTED_SIGNAL_DURATION;
      default -> DetectedSignal.DETECTED_SIGNAL_TRAFFIC;
    };
  }

  /** That is a market's close or an outage of the Collector, which the detector tells apart. */
  private static boolean areMostSilent(WorkStates.Abnormal states) {
    long silent = states.states().stream().filter(StateIncidents::isSilent).count();
    return 2 * silent > states.activeCount();
  }

  private static boolean isSilent(SubjectState state) {
    return state.getState() == SubjectState.State.STATE_SILENT;
  }

  private static boolean isSevere(
      SubjectState state, Predicate<String> isTrained, boolean areMostSilent) {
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

  private static boolean isAbout(Incident incident, SubjectState state) {
    return Incidents.services(incident).contains(state.getNode().getName())
        && (!IncidentStates.isOfState(incident)
            || incident.getEnvironment().equals(state.getEnvironment()));
  }

  /**
   * If the Collector is down from 02:55 to 03:10, the spans of every job that runs at 03:00 are
   * lost. The silence of all therefore also reports such a job, until its next run is due.
   */
  private static boolean reports(Incident incident, SubjectState state, long now) {
    boolean isSilenceOfAll = isSilent(state) && Incidents.services(incident).contains("");
    long closed = incident.getClosedUnixNano();
    if (closed == 0) {
      return isSilenceOfAll || isAbout(incident, state);
    }
    long due = state.getSinceUnixNano();
    return isSilenceOfAll
        && due >= incident.getStartUnixNano()
        && due <= closed
        && now < closed + state.getPeriodNanos();
  }

  /** A label lasts as long as the state that the user saw, and covers no other state. */
  private static boolean accepts(Incident incident, SubjectState state) {
    Verdict verdict = incident.getLabel().getVerdict();
    return (verdict == Verdict.VERDICT_EXPECTED || verdict == Verdict.VERDICT_NOISE)
        && state.getSinceUnixNano() <= acceptedUntil(incident)
        && isAbout(incident, state)
        && incident.getFindingsList().stream()
            .filter(one -> one.getService().equals(state.getNode().getName()))
            .anyMatch(one -> IncidentStates.stateOf(one) == state.getState());
  }

  /** Labelling last week's incident today says nothing about a fault that began yesterday. */
  private static long acceptedUntil(Incident incident) {
    return incident.getClosedUnixNano() == 0
        ? Math.max(incident.getLabel().getTimeUnixNano(), incident.getUpdatedUnixNano())
        : Math.max(incident.getClosedUnixNano(), incident.getUpdatedUnixNano());
  }

  /** A state looks back only for hours, so its start would pass the time of the label. */
  private void renew(String tenant, Incident accepting, long now) throws InterruptedException {
    if (accepting.getClosedUnixNano() != 0 && now - acceptedUntil(accepting) >= RENEWAL_NANOS) {
      var _ =
          incidents.change(
              tenant,
              accepting.getId(),
              "",
              old ->
                  old.toBuilder()
                      .setIncident(old.getIncident().toBuilder().setUpdatedUnixNano(now))
                      .build());
    }
  }

  private static Incident opened(SubjectState state, long now) {
    String subject = state.getNode().getName() + "\n" + state.getEnvironment() + "\n" + now;
    String hash = Hashing.sha256().hashString(subject, UTF_8).toString();
    Incident incident =
        Incident.newBuilder()
            .setId(IncidentStates.STATE_ID_PREFIX + hash.substring(0, 16))
            .setEnvironment(state.getEnvironment())
            .setStartUnixNano(state.getSinceUnixNano())
            .setOpenedUnixNano(now)
            .build();
    return described(incident, state, now);
  }

  private static Incident continued(Incident incident, SubjectState state, long now) {
    boolean isCurrent =
        incident.getEndUnixNano() == 0
            && incident.getFindings(0).getSignal() == signal(state)
            && now - incident.getUpdatedUnixNano() < REFRESH_NANOS;
    return isCurrent ? incident : described(incident, state, now);
  }

  private static Incident described(Incident incident, SubjectState state, long now) {
    String service = state.getNode().getName();
    String place = state.getEnvironment().isEmpty() ? "" : " in " + state.getEnvironment();
    double usual = value(state, state.getBaseline());
    StateFigures current = state.getCurrent();
    long windowNanos = state.getWindow().getEndUnixNano() - state.getWindow().getStartUnixNano();
    return incident.toBuilder()
        .setSummary(service + place + ": " + state.getReason())
        .setUpdatedUnixNano(now)
        .clearEndUnixNano()
        .clearFindings()
        .addFindings(
            IncidentFinding.newBuilder()
                .setService(service)
                .setSignal(signal(state))
                .setSeen(value(state, current))
                .setUsualLow(usual)
                .setUsualHigh(usual)
                .setCallCount(Math.round(current.getRequestsPerSecond() * windowNanos / 1e9))
                .setStartUnixNano(incident.getStartUnixNano()))
        .build();
  }

  private static double value(SubjectState state, StateFigures figures) {
    return switch (state.getState()) {
      case STATE_FAILING -> figures.getErrorRatio();
      case STATE_SLOW -> figures.getP50Nanos() / 1e9;
      default -> figures.getRequestsPerSecond();
    };
  }

  /** As with the detector's incidents, a relapse within five minutes continues it. */
  private static Incident ended(Incident incident, long now) {
    Incident.Builder ended = incident.toBuilder();
    if (incident.getEndUnixNano() == 0) {
      ended.setEndUnixNano(now).setUpdatedUnixNano(now).getFindingsBuilder(0).setEndUnixNano(now);
    } else if (now - incident.getEndUnixNano() >= Detector.RESOLVE_DELAY.toNanos()) {
      ended.setClosedUnixNano(now).setUpdatedUnixNano(now);
    }
    return ended.build();
  }

  private void write(String tenant, Incident incident, long now) throws InterruptedException {
    if (incident.getUpdatedUnixNano() == now) {
      IncidentUpdate update =
          new IncidentUpdate(incident, now / StoredSteps.NANOS_PER_SECOND, List.of());
      String id = incident.getId();
      GetIncidentResponse stored = incidents.change(tenant, id, "", old -> update.applyTo(old, id));
      notifier.sendNotification(tenant, stored.getIncident());
    }
  }
}

package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.alertingruntime.health.IncompleteCheckException;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.query.detection.IncidentStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Opens an incident for a service whose abnormal state lasts, if the detector has not. Thread-safe.
 *
 * <p>The detector compares steps of ten seconds with a baseline. An hourly job fills one step in
 * 360, and a service that has failed since its first request has failure as its baseline. The
 * states judge both, so they decide here too: a job that fails at 01:00, 02:00 and 03:00 is failing
 * from its third run, and gets its incident five minutes later.
 *
 * <p>A state opens an incident only if it is {@linkplain StateSeverity severe}, and if no other
 * incident {@linkplain StateCoverage accounts for it}.
 */
public final class StateIncidents {

  /** The time between two checks of a tenant. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  /** Longer than a restart, and than the detector takes for a busy service. */
  private static final long LASTING_NANOS = Duration.ofMinutes(5).toNanos();

  private static final long RENEWAL_NANOS = Duration.ofHours(1).toNanos();

  /** Bounds the documents and notifications of a tenant in which everything fails. */
  private static final int OPEN_MAX = 100;

  private final Incidents incidents;
  private final IncidentNotifier notifier;

  /** By tenant, service and environment: since when this server has seen an abnormal state. */
  private final Map<String, Map<List<String>, Long>> firstSeen = new ConcurrentHashMap<>();

  /**
   * @param incidents writes through the leader's log
   */
  public StateIncidents(Incidents incidents, IncidentNotifier notifier) {
    this.incidents = incidents;
    this.notifier = notifier;
  }

  /**
   * Opens, updates and closes the incidents of a tenant.
   *
   * @param isTrained whether the detector has a daily pattern for a service
   * @throws IncompleteCheckException without a change, if the states are incomplete
   */
  public void check(
      String tenant, WorkStates.Abnormal states, Predicate<String> isTrained, long unixNanos)
      throws InterruptedException {
    if (!states.isComplete()) {
      throw new IncompleteCheckException(
          "some spans could not be read; heliograph services shows why");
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
      Optional<Incident> accepting =
          known.stream().filter(one -> StateCoverage.accepts(one, state)).findAny();
      if (accepting.isPresent()) {
        renew(tenant, accepting.get(), now);
      } else {
        abnormal.add(state);
      }
    }
    for (Incident incident : open) {
      Optional<SubjectState> state =
          abnormal.stream().filter(one -> StateCoverage.isAbout(incident, one)).findAny();
      write(
          tenant,
          state
              .map(one -> StateDocuments.continued(incident, one, now))
              .orElseGet(() -> StateDocuments.ended(incident, now)),
          now);
    }
    StateSeverity severity = StateSeverity.of(states, isTrained);
    List<SubjectState> due =
        abnormal.stream()
            .filter(state -> now - state.getSinceUnixNano() >= LASTING_NANOS)
            .filter(state -> now - seen.getOrDefault(subject(state), now) >= LASTING_NANOS)
            .filter(severity::isSevere)
            .filter(
                state -> known.stream().noneMatch(one -> StateCoverage.reports(one, state, now)))
            .limit(Math.max(0, OPEN_MAX - open.size()))
            .toList();
    for (SubjectState state : due) {
      write(tenant, StateDocuments.opened(state, now), now);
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

  /** A state looks back only for hours, so its start would pass the time of the label. */
  private void renew(String tenant, Incident accepting, long now) throws InterruptedException {
    if (accepting.getClosedUnixNano() != 0
        && now - StateCoverage.acceptedUntil(accepting) >= RENEWAL_NANOS) {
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

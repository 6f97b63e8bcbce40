package io.heliograph.incidents.tracking;

import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.store.IncidentList;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.storage.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The leader's periodic work on the incidents of a tenant: users' decisions, merges, attached
 * alerts, labels and retention. Confined to one thread at a time.
 */
public final class IncidentMaintenance {
  /** Without a changed document, only time can detach an alert. */
  private static final Duration REVIEW_INTERVAL = Duration.ofMinutes(1);

  private static final Duration PRUNE_INTERVAL = Duration.ofHours(1);

  /** Each is a separate write to the log. */
  private static final int IDENTIFIED_PER_PASS_MAX = 500;

  /** The author shown in an incident's history. */
  private static final String RULE_PRINCIPAL = "an alerting rule";

  private final String tenant;
  private final Tracker tracker;
  private final Incidents incidents;
  private final Predicate<FiredRule> isRecovering;

  /** By the ID of an alert, for this interval. Each needs a query. */
  private final Map<String, Boolean> recovering = new HashMap<>();

  private @Nullable IncidentList reviewed;
  private @Nullable IncidentList pruned;
  private Instant lastReviewedAt;
  private Instant lastPrunedAt;

  /**
   * Deletion continues in each call, because an outage can add thousands of incidents in an hour.
   */
  private boolean isPruning;

  /**
   * @param isRecovering whether an alert fires only because its window still includes the past
   */
  public IncidentMaintenance(
      String tenant, Trackers trackers, Predicate<FiredRule> isRecovering, Instant now) {
    this.tenant = tenant;
    this.tracker = trackers.of(tenant);
    this.incidents = trackers.incidents();
    this.isRecovering = isRecovering;
    this.lastReviewedAt = now;
    this.lastPrunedAt = now;
  }

  /**
   * Deletes some old incidents, each hour and whenever the quota is getting full.
   *
   * @return whether more may be due
   * @throws io.grpc.StatusRuntimeException if a write fails
   */
  public boolean pruneIfDue(Instant now) throws InterruptedException {
    boolean isHourOver = Intervals.isOver(lastPrunedAt, PRUNE_INTERVAL, now);
    IncidentList list = incidents.list(tenant);
    isPruning |=
        isHourOver
            || incidents.isFull(tenant)
            || (incidents.isCrowded(tenant) && !list.equals(pruned));
    if (isPruning) {
      isPruning = incidents.prune(tenant, now);
      pruned = list;
    }
    if (isHourOver) {
      lastPrunedAt = now;
      identify();
    }
    return isPruning;
  }

  /** As {@link #pruneIfDue}, for the other tasks. */
  public boolean reviewIfDue(Instant now) throws InterruptedException {
    if (Intervals.isOver(lastReviewedAt, REVIEW_INTERVAL, now)) {
      lastReviewedAt = now;
      reviewed = null;
      recovering.clear();
    }
    IncidentList list = incidents.list(tenant);
    if (list.equals(reviewed) && incidents.work().pending(tenant).isEmpty()) {
      return false;
    }
    boolean hasMore = review(UnixNanos.of(now));
    reviewed = list;
    return hasMore;
  }

  private boolean review(long now) throws InterruptedException {
    Predicate<Incident> recovers =
        alert -> recovering.computeIfAbsent(alert.getId(), _ -> isRecovering.test(alert.getRule()));
    tracker.applyDecisions(now);
    tracker.reopenLasting(recovers, now);
    tracker.merge(now);
    boolean hasMore = tracker.attachAlerts(recovers, now);
    IncidentList list = incidents.list(tenant);
    for (Incident incident :
        incidents.open(tenant).filter(one -> !one.hasRule() && !one.hasLabel()).toList()) {
      // A team's rule can name any service.
      if (list.attached(incident.getId()).stream()
          .anyMatch(alert -> !alert.getRule().containsLabels(TeamLabel.NAME))) {
        new IncidentWriter(tenant, incidents)
            .change(incident.getId(), known -> confirmed(known, now));
      }
    }
    return hasMore;
  }

  /**
   * An alert confirms that an incident is a problem. A user who has removed that label does not
   * want it back.
   */
  private static GetIncidentResponse confirmed(GetIncidentResponse known, long now) {
    if (known.getIncident().hasLabel()
        || known.getEventsList().stream()
            .anyMatch(event -> event.getPrincipal().equals(RULE_PRINCIPAL))) {
      return known;
    }
    Incident.Builder incident = known.getIncident().toBuilder();
    incident
        .getLabelBuilder()
        .setVerdict(IncidentLabel.Verdict.VERDICT_PROBLEM)
        .setSource(IncidentLabel.Source.SOURCE_RULE)
        .setTimeUnixNano(now);
    return Incidents.with(
        known,
        incident.build(),
        Instant.EPOCH.plusNanos(now),
        IncidentEvent.Kind.KIND_LABEL,
        "confirmed as a problem",
        RULE_PRINCIPAL);
  }

  /**
   * An incident that has only names gets their identities while its services are known, or a later
   * namesake would inherit it. Any write adds them.
   */
  private void identify() throws InterruptedException {
    ServiceNames names = incidents.names(tenant);
    List<Incident> due =
        incidents.stream(tenant)
            .filter(one -> one.getIdentitiesCount() == 0)
            .filter(one ->
                Incidents.services(one).stream().anyMatch(name -> names.identify(name).isPresent()))
            .limit(IDENTIFIED_PER_PASS_MAX)
            .toList();
    for (Incident incident : due) {
      new IncidentWriter(tenant, incidents).edit(incident.getId(), UnaryOperator.identity());
    }
  }
}

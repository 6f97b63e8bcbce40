package io.heliograph.alertingruntime.incident;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.storage.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodic incident maintenance: labels incidents based on firing rules, and deletes old ones.
 * Confined to one thread.
 */
final class IncidentMaintenance {

  private static final Logger log = LoggerFactory.getLogger(IncidentMaintenance.class);

  private static final Duration LABEL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration PRUNE_INTERVAL = Duration.ofHours(1);

  /** Each is a separate write to the log. */
  private static final int IDENTIFIED_PER_PASS_MAX = 500;

  private final Incidents incidents;
  private final RuleLabels labels;
  private Instant lastLabelledAt;
  private Instant lastPrunedAt;

  /**
   * Deletion continues in each call, because an outage can add thousands of incidents in an hour.
   */
  private boolean isPruning;

  IncidentMaintenance(Incidents incidents, Instant now) {
    this.incidents = incidents;
    this.labels = new RuleLabels(incidents);
    this.lastLabelledAt = now;
    this.lastPrunedAt = now;
  }

  /** Runs the tasks that are due. */
  void runDue(Instant now) throws InterruptedException {
    if (Intervals.isOver(lastLabelledAt, LABEL_INTERVAL, now)) {
      lastLabelledAt = now;
      label(now);
    }
    if (Intervals.isOver(lastPrunedAt, PRUNE_INTERVAL, now)) {
      lastPrunedAt = now;
      prune(now);
      identify();
    } else if (isPruning) {
      prune(now);
    }
  }

  private void label(Instant now) throws InterruptedException {
    try {
      for (String tenant : incidents.tenants()) {
        labels.give(tenant, now);
      }
    } catch (StatusRuntimeException e) {
      log.warn("labelling incidents failed; will retry: {}", e.getMessage());
    }
  }

  /**
   * A release stored only names. They get their identities while their services are known, or a
   * later namesake would inherit the incidents. Any write adds them.
   */
  private void identify() throws InterruptedException {
    try {
      for (String tenant : incidents.tenants()) {
        ServiceNames names = incidents.names(tenant);
        List<Incident> due =
            incidents.stream(tenant)
                .filter(one -> one.getIdentitiesCount() == 0)
                .filter(one ->
                    Incidents.services(one).stream()
                        .anyMatch(name -> names.identify(name).isPresent()))
                .limit(IDENTIFIED_PER_PASS_MAX)
                .toList();
        for (Incident incident : due) {
          var _ = incidents.change(tenant, incident.getId(), "", UnaryOperator.identity());
        }
      }
    } catch (StatusRuntimeException e) {
      log.warn("storing the services of old incidents failed; will retry: {}", e.getMessage());
    }
  }

  private void prune(Instant now) throws InterruptedException {
    isPruning = false;
    try {
      isPruning = incidents.prune(now);
    } catch (StatusRuntimeException e) {
      log.warn("deleting old incidents failed; will retry: {}", e.getMessage());
    }
  }
}

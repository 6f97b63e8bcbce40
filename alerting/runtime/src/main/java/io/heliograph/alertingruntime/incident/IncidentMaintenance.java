package io.heliograph.alertingruntime.incident;

import io.grpc.StatusRuntimeException;
import io.heliograph.storage.Intervals;
import java.time.Duration;
import java.time.Instant;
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

  private final Incidents incidents;
  private final RuleLabels labels;
  private Instant lastLabelledAt;
  private Instant lastPrunedAt;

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

  private void prune(Instant now) throws InterruptedException {
    try {
      incidents.prune(now);
    } catch (StatusRuntimeException e) {
      log.warn("deleting old incidents failed; will retry: {}", e.getMessage());
    }
  }
}

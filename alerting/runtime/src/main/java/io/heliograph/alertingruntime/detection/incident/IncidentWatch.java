package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends notifications for anomaly detection incidents in a cluster, based on their documents,
 * whichever server wrote them. Thread-safe; {@link #forwardChanges} is confined to one thread.
 */
public final class IncidentWatch implements IncidentNotifier {

  /** An incident that closed longer ago than this when first seen is not announced as new. */
  private static final Duration ANNOUNCEMENT_AGE_MAX = Duration.ofMinutes(10);

  /** How long a receiver may still await the resolution of an incident closed before startup. */
  private static final Duration RESOLUTION_AGE_MAX = Duration.ofDays(1);

  private final DocumentStore documents;
  private final Incidents incidents;
  private final IncidentNotifier notifier;
  private final InstantSource clock;

  /** The incidents at the last poll, by tenant and ID. */
  private final Map<String, Map<String, Incident>> polled = new HashMap<>();

  private boolean isFirst = true;

  /**
   * @param notifier tracks deliveries, and whether this server may send
   */
  public IncidentWatch(
      DocumentStore documents,
      Incidents incidents,
      IncidentNotifier notifier,
      InstantSource clock) {
    this.documents = documents;
    this.incidents = incidents;
    this.notifier = notifier;
    this.clock = clock;
  }

  /** Forwards the open incidents, and those that have closed since the last call. */
  public void forwardChanges() {
    documents.tenants().forEach(this::forwardChanges);
    isFirst = false;
  }

  private void forwardChanges(String tenant) {
    Map<String, Incident> before = polled.getOrDefault(tenant, Map.of());
    Map<String, Incident> now = new HashMap<>();
    for (GetIncidentResponse known : incidents.all(tenant)) {
      Incident incident = known.getIncident();
      if (incident.hasRule()) {
        continue;
      }
      boolean isOpen = incident.getClosedUnixNano() == 0;
      Incident earlier = before.get(incident.getId());
      now.put(incident.getId(), incident);
      if (isOpen) {
        notifier.sendNotification(tenant, incident);
      } else if (earlier == null
          || earlier.getClosedUnixNano() == 0
          || earlier.getMergedIdsCount() != incident.getMergedIdsCount()) {
        notifyResolved(tenant, incident, earlier != null);
      }
    }
    polled.put(tenant, now);
  }

  private void notifyResolved(String tenant, Incident incident, boolean wasOpen) {
    Duration age =
        Duration.between(Instant.EPOCH.plusNanos(incident.getClosedUnixNano()), clock.instant());
    if (!wasOpen && !isFirst && age.compareTo(ANNOUNCEMENT_AGE_MAX) < 0) {
      // It may have opened while there was no leader, and been written already closed.
      notifier.sendNotification(tenant, incident.toBuilder().clearClosedUnixNano().build());
    }
    if (age.compareTo(RESOLUTION_AGE_MAX) < 0 || wasOpen) {
      notifier.sendNotification(tenant, incident);
    }
  }

  /** Does nothing: the next poll finds the incident. */
  @Override
  public void sendNotification(String tenant, Incident incident) {}

  /** Does nothing: the next poll finds the incident. */
  @Override
  public void resume(String tenant, Incident incident) {}

  @Override
  public String silence(TenantScope scope, Map<String, String> labels) {
    return notifier.silence(scope, labels);
  }

  @Override
  public String silence(TenantScope scope, Incident stored) {
    return notifier.silence(scope, stored);
  }
}

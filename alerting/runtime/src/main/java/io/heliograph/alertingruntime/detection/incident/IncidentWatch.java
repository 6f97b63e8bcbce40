package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.documentstore.DocumentStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells of the detection's incidents on one of several servers: as their documents have them,
 * whichever server wrote those. Thread-safe; {@link #look} is confined to one thread.
 */
public final class IncidentWatch implements Telling {

  /** An incident that ended longer ago than this when it is first seen is history, not news. */
  private static final Duration NEWS = Duration.ofMinutes(10);

  /** For so long a receiver may still wait for the end of one that is over at the start. */
  private static final Duration AWAITED = Duration.ofDays(1);

  private final DocumentStore documents;
  private final Incidents incidents;
  private final Telling telling;
  private final InstantSource clock;

  /** By tenant and ID, at the last look. */
  private final Map<String, Map<String, Boolean>> areOpen = new HashMap<>();

  private boolean isFirst = true;

  /**
   * @param telling knows what was delivered, and whether this server may tell
   */
  public IncidentWatch(
      DocumentStore documents, Incidents incidents, Telling telling, InstantSource clock) {
    this.documents = documents;
    this.incidents = incidents;
    this.telling = telling;
    this.clock = clock;
  }

  /** Passes on the open incidents, and any that have closed since the last time. */
  public void look() {
    documents.tenants().forEach(this::look);
    isFirst = false;
  }

  private void look(String tenant) {
    Map<String, Boolean> before = areOpen.getOrDefault(tenant, Map.of());
    Map<String, Boolean> now = new HashMap<>();
    for (GetIncidentResponse known : incidents.all(tenant)) {
      Incident incident = known.getIncident();
      if (incident.hasRule()) {
        continue;
      }
      boolean isOpen = incident.getClosedUnixNano() == 0;
      Boolean wasOpen = before.get(incident.getId());
      now.put(incident.getId(), isOpen);
      if (isOpen) {
        telling.tell(tenant, incident);
      } else if (wasOpen == null || wasOpen) {
        tellEnd(tenant, incident, wasOpen != null);
      }
    }
    areOpen.put(tenant, now);
  }

  private void tellEnd(String tenant, Incident incident, boolean wasOpen) {
    Duration age =
        Duration.between(Instant.EPOCH.plusNanos(incident.getClosedUnixNano()), clock.instant());
    if (!wasOpen && !isFirst && age.compareTo(NEWS) < 0) {
      // It may have opened while nobody held the lease, and have been written as a whole.
      telling.tell(tenant, incident.toBuilder().clearClosedUnixNano().build());
    }
    if (age.compareTo(AWAITED) < 0 || wasOpen) {
      telling.tell(tenant, incident);
    }
  }

  /** The next look finds it. */
  @Override
  public void tell(String tenant, Incident incident) {}

  /** The next look finds it. */
  @Override
  public void resume(String tenant, Incident incident) {}

  @Override
  public String silence(String tenant, Map<String, String> labels) {
    return telling.silence(tenant, labels);
  }
}

package io.heliograph.alertingruntime.detection.incident;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.heliograph.alerting.notification.IncidentNotice;
import io.heliograph.alertingruntime.incident.IncidentMerges;
import io.heliograph.alertingruntime.incident.IncidentOrigins;
import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.alertingruntime.rules.ServerRules;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.detection.IncidentServices;
import io.heliograph.query.detection.IncidentStates;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Sends incidents to the same receivers as alerts, unless they are silenced. Thread-safe. */
public final class AlertIncidentNotifier implements IncidentNotifier {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Detection takes up to 50 s, and a fault's first message is due within 90 s. */
  private static final Duration MERGE_WAIT = Duration.ofSeconds(30);

  /** By version of an incident, and by scope. A cluster sends each version every second. */
  private final LoadingCache<Incident, Map<List<Object>, Optional<IncidentNotice>>> notices =
      CacheBuilder.newBuilder()
          .weakKeys()
          .expireAfterWrite(Duration.ofMinutes(1))
          .build(CacheLoader.from(_ -> new ConcurrentHashMap<>()));

  /** The open incidents as they were last sent, by tenant and ID. Guarded by this. */
  private final Table<String, String, Incident> open = HashBasedTable.create();

  private final ServerRules rules;
  private final InstantSource clock;

  public AlertIncidentNotifier(ServerRules rules, InstantSource clock) {
    this.rules = rules;
    this.clock = clock;
  }

  @Override
  public synchronized void sendNotification(String tenant, Incident incident) {
    if (!incident.getMergedInto().isEmpty()) {
      return;
    }
    List<String> mergedIds = incident.getMergedIdsList();
    mergedIds.forEach(id -> open.remove(tenant, id));
    if (incident.getClosedUnixNano() == 0) {
      open.put(tenant, incident.getId(), incident);
    } else {
      open.remove(tenant, incident.getId());
    }
    rules.sendNotification(tenant, scope -> cachedNotice(incident, scope), clock.millis());
  }

  /**
   * Sends the incidents again whose documents have changed in other ways than by a recent step, as
   * by an analysis or while detection catches up. A single server calls this every second.
   */
  public synchronized void refresh(Incidents incidents) {
    for (Table.Cell<String, String, Incident> sent : HashBasedTable.create(open).cellSet()) {
      String tenant = sent.getRowKey();
      incidents
          .find(tenant, new IncidentMerges(incidents).survivor(tenant, sent.getColumnKey()))
          .map(GetIncidentResponse::getIncident)
          .filter(stored -> !stored.equals(sent.getValue()))
          .ifPresent(stored -> sendNotification(tenant, stored));
    }
  }

  @Override
  public void resume(String tenant, Incident incident) {
    // The receipts record which receivers were already notified.
    sendNotification(tenant, incident);
  }

  @Override
  public String silence(TenantScope scope, Map<String, String> labels) {
    return rules.silence(scope, labels, clock.millis()).orElse("");
  }

  @Override
  public String silence(TenantScope scope, Incident stored) {
    return cachedNotice(stored, scope.services())
        .flatMap(notice -> rules.silence(scope, notice, clock.millis()))
        .orElse("");
  }

  private Optional<IncidentNotice> cachedNotice(Incident stored, ServiceScope scope) {
    return notices
        .getUnchecked(stored)
        .computeIfAbsent(List.of(scope.isAll(), scope.patterns()), _ -> notice(stored, scope));
  }

  /** The notice for the receivers of a scope; empty if the incident is outside it. */
  static Optional<IncidentNotice> notice(Incident stored, ServiceScope scope) {
    return ScopedIncidents.restrict(stored, scope)
        .map(visible -> notice(visible, stored.getMergedIdsList(), scope.names().get()));
  }

  private static IncidentNotice notice(
      Incident incident, List<String> mergedIds, ServiceNames names) {
    List<Map<String, String>> services =
        IncidentStates.affected(incident).stream()
            .map(service -> IncidentServices.labels(incident, service, names))
            .toList();
    // Missing telemetry is a finding without a service, and its alert has none either.
    boolean hasService =
        !services.isEmpty()
            && (incident.getFindingsCount() == 0
                || !incident.getFindings(0).getService().isEmpty());
    Map<String, String> first = hasService ? services.getFirst() : Map.of();
    long openedAt = incident.getOpenedUnixNano() / NANOS_PER_MILLI;
    return new IncidentNotice(
        incident.getId(),
        first.getOrDefault("service", ""),
        IncidentMessages.severity(incident),
        IncidentTitle.of(incident),
        incident.getSummary(),
        FindingFormatter.symptoms(incident.getFindingsList()),
        openedAt,
        incident.getClosedUnixNano() / NANOS_PER_MILLI,
        first.getOrDefault("service_namespace", ""),
        incident.getEnvironment(),
        new IncidentNotice.Fault(
            origin(incident, first),
            IncidentOrigins.isService(incident) || !hasService,
            services.subList(hasService ? 1 : 0, services.size()),
            mergedIds,
            openedAt + MERGE_WAIT.toMillis()));
  }

  /** A service has its plain name, so that a new namesake does not look like a new cause. */
  private static String origin(Incident incident, Map<String, String> labels) {
    String origin =
        IncidentOrigins.isService(incident)
            ? labels.getOrDefault("service", "")
            : IncidentOrigins.subject(incident.getOrigin());
    return origin.isEmpty() ? "unknown" : origin;
  }
}

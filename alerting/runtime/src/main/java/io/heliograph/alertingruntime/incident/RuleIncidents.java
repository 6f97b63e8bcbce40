package io.heliograph.alertingruntime.incident;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The incidents that rules have opened. A virtual thread writes the newest state of each.
 * Thread-safe.
 */
public final class RuleIncidents implements IncidentRecorder, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(RuleIncidents.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A rule that is this late with its next report is considered gone. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private final Incidents incidents;
  private final IncidentMaintenance maintenance;
  private final BooleanSupplier isReady;
  private final InstantSource clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread writer = Thread.ofVirtual().name("incidents").unstarted(this::run);

  private final Object lock = new Object();

  /** This field and all below are guarded by the lock. */
  private final Map<AlertKey, Open> open = new HashMap<>();

  private final Set<String> knownTenants = new HashSet<>();

  /** Not written yet, by ID. */
  private final Map<String, RuleIncident> waiting = new LinkedHashMap<>();

  /**
   * An open incident.
   *
   * @param notifiedAt when the rule last reported it
   */
  private record Open(String id, FiredRule rule, Instant at, Instant notifiedAt) {}

  RuleIncidents(Incidents incidents, BooleanSupplier isReady, InstantSource clock) {
    this.incidents = incidents;
    this.isReady = isReady;
    this.clock = clock;
    this.maintenance = new IncidentMaintenance(incidents, clock.instant());
  }

  /**
   * Starts the thread.
   *
   * @param isReady whether the document store has applied all changes from before startup
   */
  public static RuleIncidents start(
      Incidents incidents, BooleanSupplier isReady, InstantSource clock) {
    RuleIncidents started = new RuleIncidents(incidents, isReady, clock);
    started.writer.start();
    return started;
  }

  @Override
  public String fired(String tenant, FiredRule rule, Instant at) {
    AlertKey key = AlertKey.of(tenant, rule);
    synchronized (lock) {
      loadOpenIncidents(tenant);
      Open known = open.get(key);
      String id = known == null ? key.id(at) : known.id;
      Instant since = known == null ? at : known.at;
      open.put(key, new Open(id, rule, since, clock.instant()));
      if (known == null || !known.rule.equals(rule)) {
        waiting.put(id, new RuleIncident(tenant, id, rule, since, Instant.EPOCH));
      }
      return id;
    }
  }

  @Override
  public void resolved(String tenant, FiredRule rule, Instant at) {
    synchronized (lock) {
      loadOpenIncidents(tenant);
      Open known = open.remove(AlertKey.of(tenant, rule));
      if (known != null) {
        waiting.put(known.id, new RuleIncident(tenant, known.id, rule, known.at, at));
      }
    }
  }

  /** Loads the incidents that were open before startup. */
  private void loadOpenIncidents(String tenant) {
    if (!knownTenants.add(tenant)) {
      return;
    }
    Instant now = clock.instant();
    for (GetIncidentResponse known : incidents.all(tenant)) {
      Incident incident = known.getIncident();
      if (incident.hasRule() && incident.getClosedUnixNano() == 0) {
        Instant at = Instant.EPOCH.plusNanos(incident.getStartUnixNano());
        open.putIfAbsent(
            AlertKey.of(tenant, incident.getRule()),
            new Open(incident.getId(), incident.getRule(), at, now));
      }
    }
  }

  private void run() {
    try {
      while (!closing.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        if (isReady.getAsBoolean()) {
          reconcile();
        }
      }
      write();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes pending changes, closes incidents whose rules are silent, deletes old ones. */
  void reconcile() throws InterruptedException {
    Instant now = clock.instant();
    synchronized (lock) {
      incidents.tenants().forEach(this::loadOpenIncidents);
      endSilent(now);
    }
    write();
    maintenance.runDue(now);
  }

  /** When an incident closes, unless its rule reports it again. */
  static Instant deadline(FiredRule rule, Instant reportedAt) {
    return reportedAt.plusNanos(rule.getIntervalNanos()).plus(TIMEOUT);
  }

  private void endSilent(Instant now) {
    List<Map.Entry<AlertKey, Open>> silent =
        open.entrySet().stream()
            .filter(
                each -> deadline(each.getValue().rule, each.getValue().notifiedAt).isBefore(now))
            .toList();
    for (Map.Entry<AlertKey, Open> each : silent) {
      Open gone = each.getValue();
      open.remove(each.getKey());
      waiting.put(
          gone.id, new RuleIncident(each.getKey().tenant(), gone.id, gone.rule, gone.at, now));
    }
  }

  private void write() throws InterruptedException {
    List<RuleIncident> all;
    synchronized (lock) {
      all = new ArrayList<>(waiting.values());
      waiting.clear();
    }
    for (int i = 0; i < all.size(); i++) {
      try {
        all.get(i).write(incidents);
      } catch (StatusRuntimeException e) {
        log.warn("storing incidents failed; will retry: {}", e.getMessage());
        synchronized (lock) {
          all.subList(i, all.size())
              .forEach(unwritten -> waiting.putIfAbsent(unwritten.id(), unwritten));
        }
        return;
      }
    }
  }

  /** Writes pending changes and stops the thread. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    try {
      writer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

package io.heliograph.alertingruntime.incident;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.cluster.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The incidents of rules in a cluster. Each server remembers when its alerts fired recently. A
 * virtual thread on the leader writes any of this that the documents lack. Thread-safe.
 */
public final class SharedRuleIncidents implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SharedRuleIncidents.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** How long ended episodes are kept in case this server becomes the leader. */
  private static final Duration RETENTION = Duration.ofMinutes(15);

  private final Incidents incidents;
  private final Lease lease;
  private final InstantSource clock;
  private final IncidentMaintenance maintenance;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread writer = Thread.ofVirtual().name("incidents").unstarted(this::run);

  /** Open incidents without a local alert, and when that was first seen. Confined to the thread. */
  private Map<String, Instant> withoutAlertSince = Map.of();

  private final Object lock = new Object();

  /** Oldest first; only the last can be ongoing. Guarded by the lock, like all fields below. */
  private final Map<AlertKey, List<AlertEpisode>> episodes = new HashMap<>();

  /** When each firing alert expires unless it is evaluated again. */
  private final Map<AlertKey, Instant> deadlines = new HashMap<>();

  private Map<AlertKey, List<Incident>> written = Map.of();

  /** The epoch in which the documents were last read. */
  private long readEpoch;

  /**
   * @param incidents written through the lease's fenced log
   */
  SharedRuleIncidents(Incidents incidents, Lease lease, InstantSource clock) {
    this.incidents = incidents;
    this.lease = lease;
    this.clock = clock;
    this.maintenance = new IncidentMaintenance(incidents, clock.instant());
  }

  /** Starts the thread. */
  public static SharedRuleIncidents start(Incidents incidents, Lease lease, InstantSource clock) {
    SharedRuleIncidents started = new SharedRuleIncidents(incidents, lease, clock);
    started.writer.start();
    return started;
  }

  /** Reports that an alert fired in an evaluation. */
  public void fires(String tenant, FiredRule rule, Instant since, Instant evaluatedAt) {
    AlertKey key = AlertKey.of(tenant, rule);
    synchronized (lock) {
      List<AlertEpisode> known = episodes.computeIfAbsent(key, absent -> new ArrayList<>());
      if (known.isEmpty() || known.getLast().isOver()) {
        boolean wasGivenUp = !known.isEmpty() && known.getLast().end().isAfter(since);
        known.add(new AlertEpisode(rule, wasGivenUp ? evaluatedAt : since, evaluatedAt, false));
      } else {
        known.add(known.removeLast().until(evaluatedAt, rule));
      }
      deadlines.put(key, RuleIncidents.deadline(rule, evaluatedAt));
    }
  }

  /** Reports that an alert has resolved. */
  public void resolved(String tenant, FiredRule rule, Instant at) {
    AlertKey key = AlertKey.of(tenant, rule);
    synchronized (lock) {
      List<AlertEpisode> known = episodes.get(key);
      if (deadlines.remove(key) != null && known != null) {
        known.add(new AlertEpisode(rule, known.removeLast().start(), at, true));
      }
    }
  }

  /** The ID of an alert's latest incident, for the leader; empty if it ended long ago. */
  public Optional<String> id(String tenant, FiredRule rule) {
    AlertKey key = AlertKey.of(tenant, rule);
    synchronized (lock) {
      if (readEpoch != lease.epoch()) {
        read();
      }
      return Optional.ofNullable(episodes.get(key))
          .map(known -> incident(key, known, known.size() - 1).id());
    }
  }

  private RuleIncident incident(AlertKey key, List<AlertEpisode> known, int index) {
    return known
        .get(index)
        .incident(key, written.getOrDefault(key, List.of()), known.subList(0, index));
  }

  private void read() {
    readEpoch = lease.epoch();
    written = new HashMap<>();
    for (String tenant : incidents.tenants()) {
      for (GetIncidentResponse known : incidents.all(tenant)) {
        Incident incident = known.getIncident();
        if (incident.hasRule()) {
          written
              .computeIfAbsent(AlertKey.of(tenant, incident.getRule()), absent -> new ArrayList<>())
              .add(incident);
        }
      }
    }
  }

  private void run() {
    try {
      while (!closing.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        reconcile();
      }
      reconcile();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Drops old episodes. The leader also writes incidents, closes those of silent rules, and deletes
   * old ones.
   */
  void reconcile() throws InterruptedException {
    Instant now = clock.instant();
    long epoch = lease.epoch();
    List<RuleIncident> due = List.of();
    synchronized (lock) {
      endSilent(now);
      if (epoch != 0) {
        read();
        due = due(now);
      }
    }
    try {
      for (RuleIncident incident : due) {
        incident.write(incidents);
      }
    } catch (StatusRuntimeException e) {
      if (lease.epoch() == epoch) {
        log.warn("storing incidents failed; will retry: {}", e.getMessage());
      }
      return;
    }
    forget(now);
    if (epoch != 0) {
      maintenance.runDue(now);
    } else {
      withoutAlertSince = Map.of();
    }
  }

  private void endSilent(Instant now) {
    List<AlertKey> silent =
        deadlines.entrySet().stream()
            .filter(each -> each.getValue().isBefore(now))
            .map(Map.Entry::getKey)
            .toList();
    for (AlertKey key : silent) {
      resolved(key.tenant(), requireNonNull(episodes.get(key)).getLast().rule(), now);
    }
  }

  /** The desired states of the documents. A document that is up to date is not written. */
  private List<RuleIncident> due(Instant now) {
    Map<String, RuleIncident> due = new LinkedHashMap<>();
    episodes.forEach((key, known) -> {
      for (int i = 0; i < known.size(); i++) {
        RuleIncident incident = incident(key, known, i);
        due.put(incident.id(), incident);
      }
    });
    Map<String, Instant> withoutAlert = new HashMap<>();
    written.forEach((key, all) -> {
      for (Incident incident : all) {
        String id = incident.getId();
        if (incident.getClosedUnixNano() != 0) {
          due.remove(id);
        } else if (!due.containsKey(id)) {
          Instant since = withoutAlertSince.getOrDefault(id, now);
          withoutAlert.put(id, since);
          if (RuleIncidents.deadline(incident.getRule(), since).isBefore(now)) {
            due.put(id, new RuleIncident(key.tenant(), id, incident.getRule(), since, now));
          }
        }
      }
    });
    withoutAlertSince = withoutAlert;
    return List.copyOf(due.values());
  }

  private void forget(Instant now) {
    synchronized (lock) {
      for (List<AlertEpisode> known : episodes.values()) {
        known.removeIf(episode -> episode.isOver() && episode.end().plus(RETENTION).isBefore(now));
      }
      episodes.values().removeIf(List::isEmpty);
    }
  }

  /** Writes pending changes and stops the thread. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(writer);
  }
}

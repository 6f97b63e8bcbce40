package io.heliograph.incidents.source;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.IncompleteCheckException;
import io.heliograph.base.tenant.TenantLoop;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.store.Deliveries;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.IncidentMaintenance;
import io.heliograph.incidents.tracking.Report;
import io.heliograph.incidents.tracking.Trackers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * Reports the alerts of rules and SLOs. Each server remembers when its alerts fired recently. The
 * leader reports any of this that the documents lack, and runs the tracker's periodic work.
 * Thread-safe.
 */
public final class Alerts implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Trackers trackers;
  private final Incidents incidents;
  private final BooleanSupplier isLeader;
  private final InstantSource clock;
  private final TenantLoop loop;
  private final Map<String, Tenant> tenants = new ConcurrentHashMap<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread writer = Thread.ofVirtual().name("incidents").unstarted(this::run);

  /** Until the server can query, no alert is detached. */
  private volatile BiPredicate<String, FiredRule> isRecovering = (_, _) -> true;

  private volatile ToLongFunction<String> roomBytes = _ -> Long.MAX_VALUE;

  private record Tenant(
      TenantAlerts alerts, IncidentMaintenance maintenance, Deliveries deliveries) {}

  /**
   * @param isLeader false until the document store has applied all earlier changes
   */
  public Alerts(
      Trackers trackers,
      BooleanSupplier isLeader,
      TenantLoop.Outcomes outcomes,
      InstantSource clock) {
    this.trackers = trackers;
    this.incidents = trackers.incidents();
    this.isLeader = isLeader;
    this.clock = clock;
    this.loop = new TenantLoop("incidents", outcomes, clock);
  }

  private Tenant tenant(String name) {
    return tenants.computeIfAbsent(
        name,
        _ ->
            new Tenant(
                new TenantAlerts(name, incidents),
                new IncidentMaintenance(
                    name, trackers, rule -> isRecovering.test(name, rule), clock.instant()),
                new Deliveries(name, incidents)));
  }

  /** Takes the outcomes of a tenant's notifications, which the leader stores. */
  public Deliveries deliveries(String tenant) {
    return tenant(tenant).deliveries;
  }

  /** Sets the source of the bytes of JSON that fit into a tenant's memory for incidents. */
  public void limitTo(ToLongFunction<String> roomBytes) {
    this.roomBytes = roomBytes;
  }

  /** Starts the thread. */
  public Alerts start() {
    writer.start();
    return this;
  }

  /**
   * Sets the test for a tenant's alerts that fire only because their windows still include the
   * past.
   */
  public void checkRecoveryWith(BiPredicate<String, FiredRule> isRecovering) {
    this.isRecovering = isRecovering;
  }

  /** Records that an alert fired in an evaluation. */
  public void fires(String tenant, FiredRule rule, Instant since, Instant evaluatedAt) {
    tenant(tenant).alerts.fires(rule, since, evaluatedAt);
  }

  /** Records that an alert has resolved. It may have fired only before a restart. */
  public void resolved(String tenant, FiredRule rule, Instant at) {
    tenant(tenant).alerts.resolved(rule, at);
  }

  /**
   * The ID for the links of an alert's latest notification, on the leader; empty if it ended long
   * ago, or gets no document.
   */
  public Optional<String> id(String tenant, FiredRule rule) {
    return tenant(tenant).alerts.id(rule);
  }

  private void run() {
    try (loop) {
      while (!closing.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        reconcile();
      }
      loop.close();
      reconcile();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Drops old episodes. The leader also stores alerts, closes those of silent rules, and maintains
   * all incidents.
   */
  public void reconcile() throws InterruptedException {
    incidents.tenants().forEach(this::tenant);
    loop.run(tenants.keySet(), this::reconcile);
  }

  private void reconcile(String name) throws InterruptedException {
    Tenant tenant = tenant(name);
    tenant.alerts.expire(clock.instant());
    if (runBatches(name)) {
      TenantLoop.runBacklog(
          name,
          _ -> {
            while (closing.getCount() > 0 && runBatches(name)) {}
          });
    }
    if (tenant.alerts.omitsAlerts()) {
      throw new IncompleteCheckException(
          "a rule has more firing alerts than fit into the incidents; aggregate it by fewer labels");
    }
  }

  /**
   * Each kind of work does a batch in turn, and continues if another kind fails. Returns whether
   * more may be due.
   */
  private boolean runBatches(String name) throws InterruptedException {
    Tenant tenant = tenant(name);
    if (!isLeader.getAsBoolean()) {
      tenant.alerts.follow();
      return false;
    }
    Instant now = clock.instant();
    AtomicBoolean hasMore = new AtomicBoolean();
    TenantLoop.runAll(
        name,
        List.of(
            _ -> hasMore.compareAndSet(false, tenant.maintenance.pruneIfDue(now)),
            _ -> hasMore.compareAndSet(false, storeSome(name, now)),
            _ -> hasMore.compareAndSet(false, tenant.maintenance.reviewIfDue(now)),
            _ -> tenant.deliveries.store(UnixNanos.of(now))));
    return hasMore.get();
  }

  /** Returns whether more may be due. */
  private boolean storeSome(String tenant, Instant now) throws InterruptedException {
    TenantAlerts alerts = tenant(tenant).alerts;
    List<Incident> due = alerts.takeDue(now, roomBytes.applyAsLong(tenant));
    for (int i = 0; i < due.size(); i++) {
      try {
        trackers.of(tenant).reportAlert(new Report(due.get(i), Report.Weight.OPENS));
      } catch (RuntimeException e) {
        alerts.retry(due.subList(i, due.size()));
        throw e;
      }
    }
    return alerts.hasChanges();
  }

  /** Writes pending changes and stops the thread. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(writer);
  }
}

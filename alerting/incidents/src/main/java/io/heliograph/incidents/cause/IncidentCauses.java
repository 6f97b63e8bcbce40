package io.heliograph.incidents.cause;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.alerting.notification.CauseLookup.Cause;
import io.heliograph.analysis.cause.evidence.ExpectedCause;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.RootCause;
import io.heliograph.base.process.CpuPriority;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantLoop;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.store.AlertKey;
import io.heliograph.incidents.store.Incidents;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Analyses incidents one at a time, and stores their root causes. A first notification waits for
 * its result, but only until a deadline that does not depend on the analysis. Thread-safe.
 *
 * <p>In a spike, an incident opens before its traces are indexed. With a minute of lag, an incident
 * of 09:30:00 is analysed at 09:30:15 with the traces up to 09:29:15, which may show only the first
 * seconds of the fault. That result is stored with a mark. At 09:31:00 indexing reaches 09:30:00,
 * and the analysis is repeated, even if the incident has closed.
 */
public final class IncidentCauses implements AutoCloseable {

  /** The polling interval while no notification waits. */
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(5);

  /** The polling interval while a notification waits. */
  private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(200);

  /** An analysis that changed nothing is not repeated for this long. */
  private static final Duration RETRY_INTERVAL = Duration.ofHours(1);

  /**
   * A pause of this many times its duration follows each analysis, because the CPU is needed for
   * the people who investigate the incident. Only a backlog of alerts waits for the whole pause.
   * Other incidents wait at most for the polling interval. For example, an analysis of 2 s delays a
   * backlog by 38 s, an anomaly by 5 s, and an anomaly whose notification waits by 200 ms.
   */
  private static final int PAUSE_FACTOR = 19;

  /** The duration of an analysis includes its wait for indexing. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  /** An analysis that failed is repeated after this time. */
  private static final Duration FAILURE_BACKOFF = Duration.ofMinutes(2);

  /**
   * A tenant with more analyses to run than this has a backlog. Its alerts usually share a cause.
   */
  private static final int BACKLOG_MIN = 20;

  private static final int REMEMBERED_MAX = 10_000;

  /** Runs an analysis. */
  @FunctionalInterface
  public interface Analysis {
    /** Marks a result that rests on partial data. */
    RootCause run(String tenant, FindRootCauseRequest request, ExpectedCause expected);

    default ServiceNames names(String tenant) {
      return ServiceNames.NONE;
    }

    /** Whether this server has indexed the data of a request. Does not wait. */
    default boolean isIndexed(String tenant, FindRootCauseRequest request) {
      return true;
    }
  }

  private record Job(String tenant, FindRootCauseRequest request, ExpectedCause.Origin origin) {}

  private record Due(Job job, Incident incident) {}

  private record IncidentKey(String tenant, String id) {}

  private final Incidents incidents;
  private final Analysis analysis;
  private final BooleanSupplier isLeader;
  private final TenantLoop.Outcomes health;
  private final Duration timeout;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Thread worker =
      CpuPriority.QUERIES
          .threads(Thread.ofPlatform().name("root-causes").daemon().factory())
          .newThread(this::run);
  private final Semaphore wake = new Semaphore(0);

  /** When the notification of each {@link IncidentKey} or {@link AlertKey} stops waiting. */
  private final Cache<Object, Long> deadlines;

  /** When each analysis that has run may be repeated for an incident. */
  private final Cache<Map.Entry<Job, String>, Instant> attempted;

  /** The name of each incident's origin at its last analysis. */
  private final Cache<IncidentKey, String> origins =
      CacheBuilder.newBuilder().maximumSize(REMEMBERED_MAX).build();

  /** By tenant: the open incidents that have been analysed, by the same keys. */
  private final Map<String, Map<Object, Incident>> analysed = new ConcurrentHashMap<>();

  /** By tenant: the number of its last analysis. Confined to the thread, like the next field. */
  private final Map<String, Long> lastAnalyses = new HashMap<>();

  private long analysisCount;

  /** When each tenant's backlog of alerts may continue. */
  private final Map<String, Long> pausedUntilNanos = new ConcurrentHashMap<>();

  private volatile long busyUntilNanos;
  private volatile boolean isClosed;

  IncidentCauses(
      Incidents incidents,
      Analysis analysis,
      BooleanSupplier isLeader,
      TenantLoop.Outcomes health,
      Duration timeout,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.incidents = incidents;
    this.analysis = analysis;
    this.isLeader = isLeader;
    this.health = health;
    this.timeout = timeout;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.deadlines = CacheBuilder.newBuilder().expireAfterAccess(RETRY_INTERVAL).build();
    this.attempted =
        CacheBuilder.newBuilder()
            .maximumSize(REMEMBERED_MAX)
            .expireAfterWrite(RETRY_INTERVAL)
            .build();
    this.busyUntilNanos = nanoTime.getAsLong();
  }

  /**
   * Starts the thread.
   *
   * @param isLeader whether this server may write incidents now
   * @param timeout the longest time that a notification waits for its root cause
   */
  public static IncidentCauses start(
      Incidents incidents,
      Analysis analysis,
      BooleanSupplier isLeader,
      TenantLoop.Outcomes health,
      Duration timeout,
      InstantSource clock) {
    IncidentCauses started =
        new IncidentCauses(incidents, analysis, isLeader, health, timeout, clock, System::nanoTime);
    started.worker.start();
    return started;
  }

  /** The cause of an open incident from anomaly detection. */
  public Cause ofIncident(TenantScope scope, String id) {
    IncidentKey key = new IncidentKey(scope.tenant(), id);
    return cause(key, key, scope);
  }

  /** The cause of an alert that has been firing since some time. */
  public Cause ofAlert(TenantScope scope, FiredRule rule, long sinceUnixMillis) {
    AlertKey key = AlertKey.of(scope.tenant(), rule);
    return cause(key, List.of(key, sinceUnixMillis), scope);
  }

  private Cause cause(Object subject, Object episode, TenantScope scope) {
    Incident incident = analysed.getOrDefault(scope.tenant(), Map.of()).get(subject);
    if (incident != null) {
      return new Cause(
          false,
          summary(scope.isAll() ? incident : ScopedIncidentCauses.of(incident, scope.services())));
    }
    if (subject instanceof AlertKey && pausedUntilNanos.containsKey(scope.tenant())) {
      return new Cause(false, "");
    }
    long deadline = deadlines.asMap().computeIfAbsent(episode, _ -> beginWait());
    return new Cause(
        !isClosed && isLeader.getAsBoolean() && nanoTime.getAsLong() - deadline < 0, "");
  }

  private long beginWait() {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    busyUntilNanos = deadline;
    wake.release();
    return deadline;
  }

  private void run() {
    try {
      long pauseNanos = IDLE_POLL_INTERVAL.toNanos();
      while (!isClosed) {
        boolean isAwaited = nanoTime.getAsLong() - busyUntilNanos < 0;
        var _ =
            wake.tryAcquire(
                isAwaited
                    ? BUSY_POLL_INTERVAL.toNanos()
                    : Math.min(pauseNanos, IDLE_POLL_INTERVAL.toNanos()),
                TimeUnit.NANOSECONDS);
        wake.drainPermits();
        long start = nanoTime.getAsLong();
        pauseNanos = !isClosed && analyseNext() ? pauseNanos(start) : IDLE_POLL_INTERVAL.toNanos();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs the most urgent analysis, for all incidents that need the same one.
   *
   * @return whether there was one
   */
  boolean analyseNext() throws InterruptedException {
    // Only an analysis ends a series of failures.
    TenantLoop.Outcomes failures =
        (tenant, failure) -> failure.ifPresent(_ -> health.record(tenant, failure));
    List<List<Due>> byTenant = new ArrayList<>();
    pausedUntilNanos.values().removeIf(end -> end - nanoTime.getAsLong() <= 0);
    for (String tenant : incidents.tenants()) {
      failures.run(tenant, this::publish);
      if (isLeader.getAsBoolean()) {
        failures.run(tenant, _ -> byTenant.add(due(tenant, clock.instant())));
      }
    }
    byTenant.removeIf(List::isEmpty);
    if (byTenant.isEmpty()) {
      return false;
    }
    // Anomalies have priority, and otherwise tenants take turns.
    List<Due> due =
        Collections.min(
            byTenant,
            Comparator.comparing((List<Due> one) -> one.getFirst().incident.hasRule())
                .thenComparing(one -> lastAnalyses.getOrDefault(one.getFirst().job.tenant, 0L)));
    Job job = due.getFirst().job;
    lastAnalyses.put(job.tenant, ++analysisCount);
    List<String> ids =
        due.stream().filter(one -> one.job.equals(job)).map(one -> one.incident.getId()).toList();
    long startNanos = nanoTime.getAsLong();
    AtomicBoolean hasAnalysed = new AtomicBoolean();
    health.run(
        job.tenant,
        tenant -> {
          analyse(job, due.getFirst().incident, ids);
          publish(tenant);
          hasAnalysed.set(true);
        });
    pauseIfBacklog(due, startNanos);
    return hasAnalysed.get();
  }

  private void pauseIfBacklog(List<Due> due, long startNanos) {
    String tenant = due.getFirst().job.tenant;
    if (due.getFirst().incident.hasRule()
        && due.stream().map(Due::job).distinct().count() > BACKLOG_MIN) {
      pausedUntilNanos.put(tenant, nanoTime.getAsLong() + pauseNanos(startNanos));
    }
  }

  /** The pause after an analysis that has just ended. */
  private long pauseNanos(long startNanos) {
    return Math.min(PAUSE_MAX.toNanos(), PAUSE_FACTOR * (nanoTime.getAsLong() - startNanos));
  }

  /**
   * One fault can fire 1,000 alerts, whose analyses take hours. So anomalies have priority, then
   * open incidents, then first analyses, then the newest.
   */
  private List<Due> due(String tenant, Instant now) {
    return incidents.stream(tenant)
        .filter(incident -> !incident.hasRule() || !pausedUntilNanos.containsKey(tenant))
        .flatMap(incident ->
            CauseRequests.due(
                withoutObsoleteCause(tenant, incident),
                () -> incidents.stream(tenant),
                () -> analysis.names(tenant),
                now)
                .map(request ->
                    new Due(
                        new Job(tenant, request, DetectedCauses.expected(incident).origin()),
                        incident))
                .stream())
        .filter(due ->
            !attempted
                .asMap()
                .getOrDefault(Map.entry(due.job, due.incident.getId()), now)
                .isAfter(now))
        .filter(due ->
            !CauseUpdates.awaitsIndexing(due.incident.getRootCause())
                || analysis.isIndexed(due.job.tenant, due.job.request))
        .sorted(
            Comparator.comparing((Due due) -> due.incident.hasRule())
                .thenComparing(due -> due.incident.getClosedUnixNano() != 0)
                .thenComparing(due -> due.incident.hasRootCause())
                .thenComparingLong(due -> -due.incident.getOpenedUnixNano()))
        .toList();
  }

  /** A merge can change an incident's origin. The analysis is then repeated once, without delay. */
  private Incident withoutObsoleteCause(String tenant, Incident incident) {
    boolean isObsolete =
        incident.getClosedUnixNano() == 0
            && incident.hasRootCause()
            && !DetectedCauses.isAbout(incident.getRootCause(), incident)
            && !incident
                .getOrigin()
                .getName()
                .equals(origins.getIfPresent(new IncidentKey(tenant, incident.getId())));
    return isObsolete ? incident.toBuilder().clearRootCause().build() : incident;
  }

  private void analyse(Job job, Incident first, List<String> ids) throws InterruptedException {
    ids.forEach(id -> attempted.put(Map.entry(job, id), clock.instant().plus(FAILURE_BACKOFF)));
    RootCause cause = analysis.run(job.tenant, job.request, DetectedCauses.expected(first));
    for (String id : ids) {
      attempted.put(Map.entry(job, id), repeatAt(first, cause));
      origins.put(new IncidentKey(job.tenant, id), first.getOrigin().getName());
      var _ =
          incidents.change(
              job.tenant, id, "", known -> CauseUpdates.analysed(known, cause, clock.instant()));
    }
  }

  /** The earliest time at which the analysis that gave a result may run again. */
  private Instant repeatAt(Incident before, RootCause cause) {
    Instant now = clock.instant();
    if (!CauseUpdates.isPartial(cause)) {
      return Instant.MAX;
    }
    if (CauseUpdates.awaitsIndexing(cause) && !before.hasRootCause()) {
      // The result is stored, and its mark makes the next analysis wait for indexing.
      return now;
    }
    // The pauses double, since each is as long as the data is old.
    long ageNanos =
        CauseUpdates.awaitsIndexing(cause)
            ? 0
            : UnixNanos.of(now) - cause.getRange().getEndUnixNano();
    return now.plusNanos(Math.max(FAILURE_BACKOFF.toNanos(), ageNanos));
  }

  private void publish(String tenant) {
    Map<Object, Incident> open = new HashMap<>();
    incidents
        .open(tenant)
        .filter(Incident::hasRootCause)
        .forEach(incident -> open.put(key(tenant, incident), IncidentOrigins.decided(incident)));
    analysed.put(tenant, open);
  }

  private static Object key(String tenant, Incident incident) {
    return incident.hasRule()
        ? AlertKey.of(tenant, incident.getRule())
        : new IncidentKey(tenant, incident.getId());
  }

  private static String summary(Incident incident) {
    return incident.hasRootCauseLabel()
            || incident.getRootCause().getSuspectsCount() > 0
            || incident.getRootCause().hasShared()
        ? CauseSentence.of(incident).inUtc()
        : "";
  }

  /** Stops the thread after its current analysis. Idempotent. */
  @Override
  public void close() {
    isClosed = true;
    wake.release();
    Uninterruptibles.joinUninterruptibly(worker);
  }
}

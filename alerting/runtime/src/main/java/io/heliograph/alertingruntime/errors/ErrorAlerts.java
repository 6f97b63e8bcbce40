package io.heliograph.alertingruntime.errors;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.heliograph.alerting.notification.ErrorNotice;
import io.heliograph.analysis.errors.ErrorDocuments;
import io.heliograph.analysis.errors.ErrorWatch;
import io.heliograph.api.v1.ErrorAlert;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.ServerClock;
import io.heliograph.storage.TenantScope;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link ErrorWatch} on the leader, which writes alerts to documents. Every server passes
 * these alerts to its notifier, so a new leader sends only the undelivered ones. Thread-safe.
 */
public final class ErrorAlerts implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ErrorAlerts.class);

  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** An alert that has ended is passed on for this long, in case the server was down. */
  private static final Duration END_RETENTION = Duration.ofHours(1);

  private final ErrorWatch watch;
  private final ErrorDocuments documents;
  private final BooleanSupplier isLeader;
  private final SearchBudget.Limits limits;
  private final InstantSource clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("error-watch").unstarted(this::run);

  /** The tenants whose last check failed. Confined to the thread. */
  private final Set<String> failing = new HashSet<>();

  ErrorAlerts(
      Shards shards,
      ErrorDocuments documents,
      BooleanSupplier isLeader,
      SearchBudget.Limits limits,
      InstantSource clock) {
    this.watch = new ErrorWatch(shards, documents);
    this.documents = documents;
    this.isLeader = isLeader;
    this.limits = limits;
    this.clock = clock;
  }

  /**
   * Starts the periodic checks.
   *
   * @param documents writes through the leader's log
   * @param isLeader whether this server holds the lease and has current documents
   * @param limits the limits for checking one tenant
   */
  public static ErrorAlerts start(
      Shards shards,
      ErrorDocuments documents,
      BooleanSupplier isLeader,
      SearchBudget.Limits limits,
      InstantSource clock) {
    ErrorAlerts alerts = new ErrorAlerts(shards, documents, isLeader, limits, clock);
    alerts.thread.start();
    return alerts;
  }

  private void run() {
    try {
      while (ServerClock.of(clock).awaitNextRound(closing, INTERVAL)) {
        check();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Checks all tenants once. */
  void check() throws InterruptedException {
    for (String tenant : documents.tenants()) {
      if (isClosing() || !isLeader.getAsBoolean()) {
        return;
      }
      MemoryBudget memory = new MemoryBudget(limits.memoryBytes());
      try (SearchBudget budget =
          new SearchBudget(
              limits, memory, System::nanoTime, this::isClosing, SearchBudget.THREAD_EACH)) {
        watch.check(new Call(TenantScope.all(tenant), budget), UnixNanos.of(clock.instant()));
        failing.remove(tenant);
      } catch (RuntimeException e) {
        // Outermost loop of the thread: the next check may succeed.
        if (failing.add(tenant) && !isClosing()) {
          log.warn("checking the error groups of tenant {} failed; will retry", tenant, e);
        }
      }
    }
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  /** Passes each firing or recently ended alert to the notifier, with its tenant. */
  public void forEachNotice(BiConsumer<String, ErrorNotice> notifier) {
    long oldestEnd = UnixNanos.of(clock.instant().minus(END_RETENTION));
    for (String tenant : documents.tenants()) {
      documents
          .states(tenant)
          .forEach((id, state) -> {
            long end = state.getAlert().getEndUnixNano();
            if (state.hasAlert() && (end == 0 || end > oldestEnd)) {
              notifier.accept(tenant, notice(id, state.getAlert()));
            }
          });
    }
  }

  private static ErrorNotice notice(String groupId, ErrorAlert alert) {
    String summary =
        "%s in %s: %s"
            .formatted(
                alert.getRegression() ? "Regression" : "New error",
                (alert.getService() + " " + alert.getVersion()).strip(),
                alert.getType().isEmpty() || alert.getMessage().isEmpty()
                    ? alert.getType() + alert.getMessage()
                    : alert.getType() + ": " + alert.getMessage());
    return new ErrorNotice(
        groupId,
        alert.getRegression(),
        Map.of(
            "service", alert.getService(),
            "environment", alert.getEnvironment(),
            "exception_type", alert.getType()),
        summary,
        NANOSECONDS.toMillis(alert.getStartUnixNano()),
        NANOSECONDS.toMillis(alert.getEndUnixNano()));
  }

  /** Stops the checks. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

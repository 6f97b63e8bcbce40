package io.heliograph.server.retention;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.alertingruntime.health.BackgroundCheck;
import io.heliograph.alertingruntime.health.CheckHealth;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.time.ServerClock;
import io.heliograph.query.QueryService;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.retention.RetentionPlanner;
import io.heliograph.retention.RetentionPlanner.Decision;
import io.heliograph.syntax.GoDuration;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the retention rules for the stores, and runs the planner, which is idle unless this server
 * leads. Thread-safe.
 */
public final class RetentionTasks implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionTasks.class);

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final AttributeKey<String> SIGNAL = AttributeKey.stringKey("signal");

  @FunctionalInterface
  private interface Task {
    void run() throws InterruptedException;
  }

  private final RetentionPlanner planner;
  private final Audit audit;
  private final ServerClock clock;
  private final LongCounter decisions;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final List<Thread> threads;

  private RetentionTasks(
      ServerRetention host,
      QueryService.Stores stores,
      DocumentChanges changes,
      BooleanSupplier isLeader,
      Audit audit,
      CheckHealth health,
      Meter meter,
      ServerClock clock) {
    this.audit = audit;
    this.clock = clock;
    BooleanSupplier leads = () -> closing.getCount() > 0 && isLeader.getAsBoolean();
    this.planner =
        new RetentionPlanner(
            host,
            stores.shards(),
            stores.documents(),
            changes,
            leads,
            this::record,
            health.of(BackgroundCheck.THINNING, leads),
            health.of(BackgroundCheck.EXPIRY, leads));
    this.decisions =
        meter
            .counterBuilder("heliograph.retention.decisions")
            .setDescription("Thinning decisions that this server has made as the leader")
            .build();
    var _ =
        meter
            .gaugeBuilder("heliograph.retention.due")
            .setUnit("By")
            .setDescription("Data that is due for thinning; 0 except on the leader")
            .ofLongs()
            .buildWithCallback(gauge -> gauge.record(planner.progress().dueBytes()));
    var _ =
        meter
            .gaugeBuilder("heliograph.retention.blocked_tenants")
            .setDescription("Tenants whose thinning is blocked or fails; 0 except on the leader")
            .ofLongs()
            .buildWithCallback(gauge -> gauge.record(planner.progress().blockedTenants()));
    this.threads =
        List.of(
            Thread.ofVirtual()
                .name("retention-periods")
                .unstarted(
                    () -> repeat("read the periods", () -> host.rulesRead(planner.periods()))),
            Thread.ofVirtual()
                .name("retention-expiry")
                .unstarted(() -> repeat("extend the stores' expiry", planner::extend)),
            new LowPriorityThreads("retention-planner-")
                .newThread(() -> repeat("plan thinning", planner::thin)));
  }

  /**
   * Starts the threads. Close the result before the stores.
   *
   * @param changes writes through the leader's log
   * @param isLeader whether this server holds the lease and has current documents
   */
  public static RetentionTasks start(
      ServerRetention host,
      QueryService.Stores stores,
      DocumentChanges changes,
      BooleanSupplier isLeader,
      Audit audit,
      CheckHealth health,
      Meter meter,
      ServerClock clock) {
    RetentionTasks tasks =
        new RetentionTasks(host, stores, changes, isLeader, audit, health, meter, clock);
    tasks.threads.forEach(Thread::start);
    return tasks;
  }

  public RetentionPlanner planner() {
    return planner;
  }

  private void repeat(String purpose, Task task) {
    boolean isFailing = false;
    try {
      do {
        try {
          task.run();
          isFailing = false;
        } catch (RuntimeException e) {
          // Outermost loop of the thread: the next round may succeed.
          if (!isFailing && closing.getCount() > 0) {
            LOG.warn("cannot {} for retention rules; retrying: {}", purpose, e.toString());
          }
          isFailing = true;
        }
      } while (clock.awaitNextRound(closing, INTERVAL));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void record(Decision decision) {
    String subject =
        "signal=%s shard=%d age=%s start=%s end=%s bytes=%d"
            .formatted(
                decision.signal().text(),
                decision.shard(),
                GoDuration.text(decision.age().truncatedTo(ChronoUnit.MINUTES).toNanos()),
                Instant.EPOCH.plusNanos(decision.range().startUnixNanos()),
                Instant.EPOCH.plusNanos(decision.range().endUnixNanos()),
                decision.sizeBytes());
    LOG.info("thinning by retention rules: tenant={} {}", decision.tenant(), subject);
    decisions.add(1, Attributes.of(SIGNAL, decision.signal().text()));
    audit.note(
        new AuditEvent(
            AuditEvent.Kind.CHANGE,
            "heliograph",
            "",
            decision.tenant(),
            "thin",
            subject,
            AuditEvent.OK,
            ""));
  }

  /** Cancels the current scan and waits. An interrupt would close files that others read. */
  @Override
  public void close() {
    closing.countDown();
    threads.forEach(Uninterruptibles::joinUninterruptibly);
  }
}

package io.heliograph.alertingruntime.leader;

import io.heliograph.alertingruntime.health.BackgroundCheck;
import io.heliograph.alertingruntime.health.CheckHealth;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.IncompleteCheckException;
import io.heliograph.base.tenant.TenantLoop;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a check for each tenant, while this server leads. Thread-safe. */
public final class LeaderChecks implements AutoCloseable {

  /** The check of one tenant. */
  @FunctionalInterface
  public interface Check {
    void run(Call call, long unixNanos) throws InterruptedException;
  }

  /**
   * The conditions under which checks run.
   *
   * @param isLeader whether this server holds the lease and has current documents
   * @param limits the time, byte and row limits for checking one tenant
   * @param memoryBytes the memory for checking one tenant
   */
  public record Leader(
      BooleanSupplier isLeader,
      SearchBudget.Limits limits,
      long memoryBytes,
      CheckHealth health,
      InstantSource clock) {

    private SearchBudget begin(BooleanSupplier isAbandoned) {
      var own = new SearchBudget.Limits(limits.time(), limits.bytes(), limits.rows(), memoryBytes);
      MemoryBudget memory = ProcessBudget.MEMORY.part(memoryBytes);
      return new SearchBudget(own, memory, System::nanoTime, isAbandoned, SearchBudget.THREAD_EACH);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(LeaderChecks.class);

  private final BackgroundCheck kind;
  private final Leader leader;
  private final Check standby;
  private final int rounds;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  private LeaderChecks(
      BackgroundCheck kind,
      String name,
      Duration interval,
      Leader leader,
      Supplier<Iterable<String>> tenants,
      Check check,
      int rounds,
      Check standby) {
    this.rounds = rounds;
    this.standby = standby;
    this.kind = kind;
    this.leader = leader;
    this.thread = Thread.ofVirtual().name(name).unstarted(() -> run(interval, tenants, check));
  }

  /**
   * Starts the checks.
   *
   * @param name the name of the thread
   */
  public static LeaderChecks start(
      BackgroundCheck kind,
      String name,
      Duration interval,
      Leader leader,
      Supplier<Iterable<String>> tenants,
      Check check) {
    return start(kind, name, interval, leader, tenants, check, 1, (_, _) -> {});
  }

  /**
   * Starts checks that have a cache.
   *
   * @param rounds the parts of each interval. The check runs after the last
   * @param standby runs after the other rounds, and after all while another server leads, to update
   *     that cache
   */
  public static LeaderChecks start(
      BackgroundCheck kind,
      String name,
      Duration interval,
      Leader leader,
      Supplier<Iterable<String>> tenants,
      Check check,
      int rounds,
      Check standby) {
    LeaderChecks checks =
        new LeaderChecks(kind, name, interval, leader, tenants, check, rounds, standby);
    checks.thread.start();
    return checks;
  }

  private void run(Duration interval, Supplier<Iterable<String>> tenants, Check check) {
    TenantLoop.Outcomes outcomes = leader.health.of(kind, () -> !isClosing());
    // Rounds that only refresh the cache have no outcome.
    try (TenantLoop loop = new TenantLoop(thread.getName(), (_, _) -> {}, leader.clock)) {
      Duration pause = interval.dividedBy(rounds);
      Set<String> due = ConcurrentHashMap.newKeySet();
      for (long round = 1; ServerClock.of(leader.clock).awaitNextRound(closing, pause); round++) {
        if (round % rounds == 0) {
          // A tenant whose refresh is still running gets its check in a later round.
          tenants.get().forEach(due::add);
        }
        loop.run(
            tenants.get(),
            tenant -> {
              if (!due.remove(tenant)) {
                standBy(tenant);
              } else if (!isClosing() && leader.isLeader.getAsBoolean()) {
                outcomes.run(tenant, _ -> check(tenant, check));
              } else {
                leader.health.stopped(kind);
                standBy(tenant);
              }
            });
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(String tenant, Check check) throws InterruptedException {
    try (SearchBudget budget = leader.begin(this::isClosing)) {
      check.run(new Call(TenantScope.all(tenant), budget), UnixNanos.of(leader.clock.instant()));
      if (!budget.exceeded().isEmpty()) {
        // A read that a limit stops returns a partial result instead of failing.
        throw new IncompleteCheckException(budget.exceeded());
      }
    }
  }

  private void standBy(String tenant) throws InterruptedException {
    if (isClosing()) {
      return;
    }
    try (SearchBudget budget = leader.begin(this::isClosing)) {
      standby.run(new Call(TenantScope.all(tenant), budget), UnixNanos.of(leader.clock.instant()));
    } catch (RuntimeException e) {
      // No notification is missed, and a query that fails in the same way reports it.
      LOG.debug("{} could not refresh its cache for tenant {}", thread.getName(), tenant, e);
    }
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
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

package io.heliograph.alertingruntime.leader;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a check for one tenant after the other, while this server leads. Thread-safe. */
public final class LeaderChecks implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(LeaderChecks.class);

  /** The check of one tenant. */
  @FunctionalInterface
  public interface Check {
    void run(Call call, long unixNanos) throws InterruptedException;
  }

  /**
   * The conditions under which checks run.
   *
   * @param isLeader whether this server holds the lease and has current documents
   * @param limits the limits for checking one tenant
   */
  public record Leader(BooleanSupplier isLeader, SearchBudget.Limits limits, InstantSource clock) {}

  private final Leader leader;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  /** The tenants whose last check failed. Confined to the thread. */
  private final Set<String> failing = new HashSet<>();

  private LeaderChecks(
      String name,
      Duration interval,
      Leader leader,
      Supplier<Iterable<String>> tenants,
      Check check) {
    this.leader = leader;
    this.thread = Thread.ofVirtual().name(name).unstarted(() -> run(interval, tenants, check));
  }

  /**
   * Starts the checks.
   *
   * @param name the name of the thread
   */
  public static LeaderChecks start(
      String name,
      Duration interval,
      Leader leader,
      Supplier<Iterable<String>> tenants,
      Check check) {
    LeaderChecks checks = new LeaderChecks(name, interval, leader, tenants, check);
    checks.thread.start();
    return checks;
  }

  private void run(Duration interval, Supplier<Iterable<String>> tenants, Check check) {
    try {
      while (ServerClock.of(leader.clock).awaitNextRound(closing, interval)) {
        for (String tenant : tenants.get()) {
          if (!isClosing() && leader.isLeader.getAsBoolean()) {
            check(tenant, check);
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(String tenant, Check check) throws InterruptedException {
    MemoryBudget memory = new MemoryBudget(leader.limits.memoryBytes());
    try (SearchBudget budget =
        new SearchBudget(
            leader.limits, memory, System::nanoTime, this::isClosing, SearchBudget.THREAD_EACH)) {
      check.run(new Call(TenantScope.all(tenant), budget), UnixNanos.of(leader.clock.instant()));
      failing.remove(tenant);
    } catch (RuntimeException e) {
      // Outermost loop of the thread: the next check may succeed.
      if (failing.add(tenant) && !isClosing()) {
        log.warn("the check {} failed for tenant {}; will retry", thread.getName(), tenant, e);
      }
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

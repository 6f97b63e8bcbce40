package io.heliograph.base.tenant;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.process.CpuPriority;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs one kind of background work for each tenant, so that no tenant stops the others. A failure
 * ends only that tenant's task, and is reported. The next round tries again. Confined to one
 * thread.
 *
 * <p>A round also leaves a slow task behind. For example, tenant a must store 8,000 alerts, which
 * takes 20 s. The round continues with tenant b after one second, and later rounds skip a until its
 * task has ended. Tasks of different tenants can therefore run concurrently, but those of one
 * tenant never do.
 */
public final class TenantLoop implements AutoCloseable {
  private static final long WAIT_MILLIS = 1_000;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** If more tasks are slow, the server is overloaded, and further threads would not help. */
  private static final int RUNNING_MAX = 8;

  /** The work for one tenant. */
  @FunctionalInterface
  public interface Task {
    void run(String tenant) throws InterruptedException;
  }

  /** Receives the outcome of each task, on the task's thread. */
  @FunctionalInterface
  public interface Outcomes {
    void record(String tenant, Optional<RuntimeException> failure);

    /** Runs a task on the calling thread. This suits work that shares state between tenants. */
    default void run(String tenant, Task task) throws InterruptedException {
      try {
        task.run(tenant);
      } catch (RuntimeException e) {
        record(tenant, Optional.of(e));
        return;
      }
      record(tenant, Optional.empty());
    }
  }

  private final String name;
  private final Outcomes outcomes;
  private final InstantSource clock;
  private final Map<String, Thread> running = new HashMap<>();

  /**
   * @param name the name of the virtual threads
   * @param clock measures the wait. With a stopped clock, a round waits for all its tasks
   */
  public TenantLoop(String name, Outcomes outcomes, InstantSource clock) {
    this.name = name;
    this.outcomes = outcomes;
    this.clock = clock;
  }

  /** Runs a round. */
  public void run(Iterable<String> tenants, Task task) throws InterruptedException {
    for (String tenant : tenants) {
      running.values().removeIf(thread -> !thread.isAlive());
      if (!running.containsKey(tenant)) {
        Thread thread = Thread.ofVirtual().name(name).start(() -> run(tenant, task));
        running.put(tenant, thread);
        long start = clock.millis();
        while (!thread.join(POLL_INTERVAL) && !mayLeaveBehind(start)) {}
      }
    }
  }

  private boolean mayLeaveBehind(long startMillis) {
    return Math.abs(clock.millis() - startMillis) >= WAIT_MILLIS
        && running.values().stream().filter(Thread::isAlive).count() < RUNNING_MAX;
  }

  private void run(String tenant, Task task) {
    try {
      outcomes.run(tenant, task);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs independent tasks of a tenant, even if some fail, and then throws the first failure. */
  public static void runAll(String tenant, List<Task> tasks) throws InterruptedException {
    RuntimeException first = null;
    for (Task task : tasks) {
      try {
        task.run(tenant);
      } catch (RuntimeException e) {
        first = first == null ? e : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }

  /**
   * Runs the backlog of a tenant at the priority of indexing, and waits for it. Virtual threads
   * have the highest priority, so minutes of their work would stop the indexing for all tenants.
   */
  public static void runBacklog(String tenant, Task task) throws InterruptedException {
    FutureTask<String> backlog =
        new FutureTask<>(() -> {
          task.run(tenant);
          return tenant;
        });
    CpuPriority.INDEXING
        .threads(Thread.ofPlatform().name("backlog").daemon().factory())
        .newThread(backlog)
        .start();
    try {
      backlog.get();
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause());
      Throwables.throwIfInstanceOf(cause, InterruptedException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(e);
    } finally {
      backlog.cancel(true);
    }
  }

  /** Waits for the tasks that rounds have left behind. Further rounds may follow. */
  @Override
  public void close() {
    running.values().forEach(Uninterruptibles::joinUninterruptibly);
  }
}

package io.heliograph.server.simulation;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import io.heliograph.base.time.ServerClock;
import io.heliograph.promql.syntax.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The clock of all simulated servers. It runs at the speed of real time, so that timeouts work, and
 * can skip ahead. Periodic tasks run only on request, one at a time, so that the speed of the
 * machine does not change a run. Thread-safe.
 */
final class SimulatedClock implements ServerClock {

  static final Instant START = Instant.parse("2021-03-01T00:30:00Z");

  /** Heartbeats come first, because most other tasks need the lease, which a skip ends. */
  private static final Comparator<Thread> TASK_ORDER =
      Comparator.comparing((Thread task) -> !task.getName().equals("heartbeats"))
          .thenComparing(Thread::getName)
          .thenComparingLong(Thread::threadId);

  /** These also run by themselves, because requests wait for them. */
  private static final Set<String> REAL_TIME_TASKS = Set.of("heartbeats", "shard-map");

  private final AtomicLong offsetNanos = new AtomicLong(-System.nanoTime());

  /** The latest pause of each task, as a thread that lives as long as the pause. */
  private final Map<Thread, Thread> pauses = new ConcurrentSkipListMap<>(TASK_ORDER);

  /** Parses a duration such as {@code 10d}. */
  static Duration duration(String text) {
    return Duration.ofMillis(Durations.millis(text).orElseThrow());
  }

  @Override
  public Instant instant() {
    return START.plusNanos(nanoTime());
  }

  @Override
  public long nanoTime() {
    return System.nanoTime() + offsetNanos.get();
  }

  @Override
  public boolean awaitNextRound(CountDownLatch closing, Duration interval) {
    Duration timeout =
        REAL_TIME_TASKS.contains(Thread.currentThread().getName()) ? interval : Duration.ofDays(1);
    Thread pause =
        Thread.startVirtualThread(() -> ServerClock.super.awaitNextRound(closing, timeout));
    pauses.put(Thread.currentThread(), pause);
    try {
      pause.join();
      return closing.getCount() > 0;
    } catch (InterruptedException e) {
      pause.interrupt();
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Skips time once the tasks have finished their current rounds. */
  void skip(Duration time) {
    pauses.keySet().forEach(this::awaitPause);
    offsetNanos.addAndGet(time.toNanos());
  }

  /** Runs one round of each periodic task. */
  void runTasks() {
    run(_ -> true);
  }

  /** Lets each server check all its files. */
  void runFileWatches() {
    for (int round = 0; round < 5; round++) {
      run(task -> task.getName().equals("file-watch"));
    }
  }

  /** Lets each server send a heartbeat. Other tasks could wait for a lagging store. */
  void runHeartbeats() {
    run(task -> task.getName().equals("heartbeats"));
  }

  private void run(Predicate<Thread> isChosen) {
    pauses.keySet().removeIf(task -> !task.isAlive());
    for (Thread task : Sets.filter(pauses.keySet(), isChosen::test)) {
      awaitPause(task);
      Thread pause = pauseOf(task);
      pause.interrupt();
      Waits.until(
          "a round of " + task.getName(), () -> !pauseOf(task).equals(pause) || !task.isAlive());
    }
  }

  /** Waits until that many tasks of a name have finished their first round. */
  void awaitTasks(String name, int count) {
    Waits.until(
        "the first round of " + name,
        () ->
            pauses.keySet().stream()
                    .filter(task -> task.isAlive() && task.getName().equals(name))
                    .count()
                >= count);
  }

  private void awaitPause(Thread task) {
    Waits.until("a pause of " + task.getName(), () -> pauseOf(task).isAlive() || !task.isAlive());
  }

  private Thread pauseOf(Thread task) {
    return requireNonNull(pauses.get(task));
  }
}

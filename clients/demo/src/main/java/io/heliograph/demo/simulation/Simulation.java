package io.heliograph.demo.simulation;

import java.util.PriorityQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A discrete-event simulation whose processes are virtual threads. Each process is sequential code
 * that waits with {@link #pause}. The order of events is the same at any pace.
 *
 * <p>Confined to its processes, of which only one runs at a time. The thread that calls {@link
 * #advance} counts as a process.
 */
public final class Simulation {
  /*
   * Only the running process may access the simulation's state. Control changes hands only in
   * passOn(), which advances the clock to the earliest queued wakeup and grants that wakeup. A process
   * that pauses queues a wakeup for itself first. If no other wakeup is due earlier, the process only
   * advances the clock and keeps running. This is the common case and needs no thread switch.
   */

  private final Pace pace;
  private final SimulationClock clock;
  private final PriorityQueue<Wakeup> wakeups = new PriorityQueue<>();
  private long wakeupsScheduled;
  private int processCount;
  private @Nullable Throwable failure;

  public Simulation(long startUnixNanos, Pace pace) {
    this.clock = new SimulationClock(startUnixNanos);
    this.pace = pace;
  }

  public SimulationClock clock() {
    return clock;
  }

  /** Returns the number of unfinished processes, excluding background processes. */
  public int processCount() {
    return processCount;
  }

  /** Lets {@code nanos} of simulated time pass for the calling process. */
  public void pause(long nanos) {
    long untilUnixNanos = clock.now() + Math.max(0, nanos);
    Wakeup next = wakeups.peek();
    if (next == null || next.dueUnixNanos() > untilUnixNanos) {
      clock.advanceTo(pace.reach(untilUnixNanos));
      return;
    }
    Wakeup ownWakeup = new Wakeup(Thread.currentThread());
    schedule(ownWakeup, untilUnixNanos);
    yieldUntil(ownWakeup);
  }

  /**
   * Like {@link #pause}, for the thread that runs the simulation.
   *
   * @throws IllegalStateException if a process has failed, which indicates a bug in the simulated
   *     code
   */
  public void advance(long nanos) {
    pause(nanos);
    if (failure != null) {
      throw new IllegalStateException("a process of the simulation failed", failure);
    }
  }

  /** Starts a process without a result. It runs as soon as the caller waits or ends. */
  public void start(String name, Runnable body) {
    processCount++;
    startInBackground(
        name,
        () -> {
          try {
            body.run();
          } finally {
            processCount--;
          }
        });
  }

  /** Like {@link #start}, for a process that runs as long as the simulation. */
  public void startInBackground(String name, Runnable body) {
    Thread thread = Thread.ofVirtual().name(name).unstarted(() -> run(body));
    schedule(new Wakeup(thread), clock.now());
  }

  /** Starts a process that returns a result. */
  public <T extends @Nullable Object> Task<T> fork(String name, Supplier<T> body) {
    Task<T> task = new Task<>(this);
    start(name, () -> task.run(body));
    return task;
  }

  private void run(Runnable body) {
    try {
      body.run();
    } catch (RuntimeException | Error e) {
      if (failure == null) {
        failure = e;
      }
    } finally {
      passOn();
    }
  }

  /** Blocks the calling process until another one calls {@link #wake} with the wakeup. */
  void yieldUntil(Wakeup wakeup) {
    passOn();
    wakeup.await();
  }

  void wake(Wakeup wakeup) {
    schedule(wakeup, clock.now());
  }

  private void schedule(Wakeup wakeup, long dueUnixNanos) {
    wakeup.schedule(dueUnixNanos, wakeupsScheduled++);
    wakeups.add(wakeup);
  }

  private void passOn() {
    Wakeup next = wakeups.poll();
    if (next == null) {
      throw new IllegalStateException("simulation deadlock: every process waits for another one");
    }
    clock.advanceTo(pace.reach(next.dueUnixNanos()));
    next.grant();
  }
}

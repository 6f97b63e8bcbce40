package io.heliograph.demo.simulation;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A process with a result, which one other process may wait for.
 *
 * <p>Confined to the simulation's threads.
 */
public final class Task<T extends @Nullable Object> {
  private final Simulation simulation;
  private @Nullable Supplier<T> outcome;
  private @Nullable Wakeup waiting;

  Task(Simulation simulation) {
    this.simulation = simulation;
  }

  void run(Supplier<T> body) {
    outcome = outcomeOf(body);
    if (waiting != null) {
      simulation.wake(waiting);
    }
  }

  private static <T extends @Nullable Object> Supplier<T> outcomeOf(Supplier<T> body) {
    try {
      T result = body.get();
      return () -> result;
    } catch (RuntimeException e) {
      return () -> {
        throw e;
      };
    }
  }

  /** Waits for the process to end, then returns its result or rethrows its exception. */
  public T join() {
    if (outcome == null) {
      Wakeup wakeup = new Wakeup(Thread.currentThread());
      waiting = wakeup;
      simulation.yieldUntil(wakeup);
    }
    if (outcome == null) {
      throw new IllegalStateException("a waiting process was woken before the task has ended");
    }
    return outcome.get();
  }
}

package io.heliograph.demo.simulation;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fixed-size pool of resources, such as connections or worker threads, granted in FIFO order.
 *
 * <p>Confined to the simulation; the counts may be read by any thread.
 */
public final class Pool {
  private final Simulation simulation;
  private final int size;
  private final int waitingMax;
  private final Queue<Wakeup> waiters = new ArrayDeque<>();
  private final AtomicInteger used = new AtomicInteger();
  private final AtomicInteger waiting = new AtomicInteger();

  public Pool(Simulation simulation, int size, int waitingMax) {
    this.simulation = simulation;
    this.size = size;
    this.waitingMax = waitingMax;
  }

  /** Acquires a resource, waiting if necessary. Returns false if the wait queue is full. */
  public boolean acquire() {
    if (used.get() < size) {
      used.incrementAndGet();
      return true;
    }
    if (waiters.size() >= waitingMax) {
      return false;
    }
    Wakeup wakeup = new Wakeup(Thread.currentThread());
    waiters.add(wakeup);
    waiting.set(waiters.size());
    simulation.yieldUntil(wakeup);
    return true;
  }

  /** Releases a resource and passes it to the longest-waiting process, if any. */
  public void release() {
    Wakeup next = waiters.poll();
    if (next == null) {
      used.decrementAndGet();
    } else {
      waiting.set(waiters.size());
      simulation.wake(next);
    }
  }

  public int size() {
    return size;
  }

  public int used() {
    return used.get();
  }

  public int waiting() {
    return waiting.get();
  }
}

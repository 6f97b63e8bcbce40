package io.heliograph.demo.simulation;

import java.util.concurrent.locks.LockSupport;

/**
 * A thread's entry in the simulation's event queue. The thread runs when the wakeup is granted.
 *
 * <p>Granted by the running process, awaited by its owner.
 */
final class Wakeup implements Comparable<Wakeup> {
  private final Thread owner;
  private long dueUnixNanos;
  private long number;
  private volatile boolean isGranted;

  Wakeup(Thread owner) {
    this.owner = owner;
  }

  /** Sets the due time. Among wakeups with the same due time, the lowest number runs first. */
  void schedule(long dueUnixNanos, long number) {
    this.dueUnixNanos = dueUnixNanos;
    this.number = number;
  }

  long dueUnixNanos() {
    return dueUnixNanos;
  }

  void grant() {
    isGranted = true;
    if (owner.getState() == Thread.State.NEW) {
      owner.start();
    } else {
      LockSupport.unpark(owner);
    }
  }

  void await() {
    while (!isGranted) {
      LockSupport.park(this);
    }
  }

  @Override
  public int compareTo(Wakeup other) {
    int byTime = Long.compare(dueUnixNanos, other.dueUnixNanos);
    return byTime != 0 ? byTime : Long.compare(number, other.number);
  }
}

package io.heliograph.ingestlog;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * An offset that grows and that threads can wait for. One thread at a time advances it; it pays for
 * a lock only while somebody waits. Thread-safe.
 */
public final class Watermark {

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final AtomicInteger waiters = new AtomicInteger();
  private volatile long offset;
  private volatile boolean ended;

  public Watermark(long offset) {
    this.offset = offset;
  }

  public long offset() {
    return offset;
  }

  /**
   * Moves to {@code newOffset}, which is not below the present one, and wakes the waiting threads.
   */
  public void advance(long newOffset) {
    if (newOffset != offset) {
      offset = newOffset;
      wakeWaiters();
    }
  }

  /** Moves back: what was reached is to be reached again. */
  void fallBack(long newOffset) {
    offset = newOffset;
  }

  /** It will not advance any more: nobody needs to wait longer. */
  public void end() {
    ended = true;
    wakeWaiters();
  }

  /** Lets waiting threads see whether they are called off. */
  public void wakeWaiters() {
    // The write before and this read are both volatile: a waiter that isn't counted yet will see
    // what was written.
    if (waiters.get() > 0) {
      lock.lock();
      try {
        changed.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Waits until the watermark reaches {@code target}, ends, or the time is over.
   *
   * @return whether it reached the target
   */
  public boolean await(long target, long timeoutNanos) throws InterruptedException {
    return await(target, timeoutNanos, () -> false);
  }

  /**
   * The same, for a wait that can be called off.
   *
   * @param isCalledOff looked at before each wait, and again after {@link #wakeWaiters}
   */
  public boolean await(long target, long timeoutNanos, BooleanSupplier isCalledOff)
      throws InterruptedException {
    if (offset >= target) {
      return true;
    }
    lock.lock();
    waiters.incrementAndGet();
    try {
      long left = timeoutNanos;
      while (offset < target && !ended && left > 0 && !isCalledOff.getAsBoolean()) {
        left = changed.awaitNanos(left);
      }
      return offset >= target;
    } finally {
      waiters.decrementAndGet();
      lock.unlock();
    }
  }
}

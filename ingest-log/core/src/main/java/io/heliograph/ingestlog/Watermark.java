package io.heliograph.ingestlog;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * An increasing offset that threads can wait for. One thread at a time advances it, and takes a
 * lock only if another thread is waiting. Thread-safe.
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
   * Moves to {@code newOffset}, which is not below the current offset, and wakes the waiting
   * threads.
   */
  public void advance(long newOffset) {
    if (newOffset != offset) {
      offset = newOffset;
      wakeWaiters();
    }
  }

  /** Moves the watermark back, for a replay. */
  void fallBack(long newOffset) {
    offset = newOffset;
  }

  /** Marks the watermark as final and releases all waiting threads. */
  public void end() {
    ended = true;
    wakeWaiters();
  }

  /** Wakes the waiting threads, so that they check for cancellation. */
  public void wakeWaiters() {
    // The preceding write and this read are both volatile, so a waiter that is not counted yet will
    // see the write.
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
   * Waits until the watermark reaches {@code target}, ends, or the timeout expires.
   *
   * @return whether it reached the target
   */
  public boolean await(long target, long timeoutNanos) throws InterruptedException {
    return await(target, timeoutNanos, () -> false);
  }

  /**
   * Waits for {@code target}, with support for cancellation.
   *
   * @param isCancelled checked before each wait, and again after {@link #wakeWaiters}
   */
  public boolean await(long target, long timeoutNanos, BooleanSupplier isCancelled)
      throws InterruptedException {
    if (offset >= target) {
      return true;
    }
    lock.lock();
    waiters.incrementAndGet();
    try {
      long remainingNanos = timeoutNanos;
      while (offset < target && !ended && remainingNanos > 0 && !isCancelled.getAsBoolean()) {
        remainingNanos = changed.awaitNanos(remainingNanos);
      }
      return offset >= target;
    } finally {
      waiters.decrementAndGet();
      lock.unlock();
    }
  }
}

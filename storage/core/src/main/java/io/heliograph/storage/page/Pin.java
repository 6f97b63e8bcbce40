package io.heliograph.storage.page;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the readers of a builder's arrays, so that they are not reused while being read.
 * Thread-safe.
 */
final class Pin {

  private static final int RETIRED = -1;

  private final AtomicInteger readers = new AtomicInteger();

  /** Retains the arrays; returns false if they were already retired. */
  boolean tryRetain() {
    int now = readers.get();
    while (now != RETIRED) {
      int seen = readers.compareAndExchange(now, now + 1);
      if (seen == now) {
        return true;
      }
      now = seen;
    }
    return false;
  }

  void release() {
    int now = readers.decrementAndGet();
    assert now >= 0 : "page released more often than retained";
  }

  /** Prevents further retains; returns false and does nothing if there is a reader. */
  boolean retire() {
    return readers.compareAndSet(0, RETIRED);
  }
}

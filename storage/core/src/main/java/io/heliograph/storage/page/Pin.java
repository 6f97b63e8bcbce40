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
    int count = readers.get();
    while (count != RETIRED) {
      int seen = readers.compareAndExchange(count, count + 1);
      if (seen == count) {
        return true;
      }
      count = seen;
    }
    return false;
  }

  void release() {
    int count = readers.decrementAndGet();
    assert count >= 0 : "page released more often than retained";
  }

  /** Prevents further retains; returns false and does nothing if there is a reader. */
  boolean retire() {
    return readers.compareAndSet(0, RETIRED);
  }
}

package io.heliograph.storage.partition;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reference count that closes a resource when the last reference (lease) is released. It starts
 * at one, for the owner. Thread-safe.
 */
public final class RefCount {

  private final AtomicInteger count = new AtomicInteger(1);
  private final Runnable end;

  public RefCount(Runnable end) {
    this.end = end;
  }

  /** Acquires a reference; returns false if the resource is already closed. */
  public boolean tryRetain() {
    int now = count.get();
    while (now > 0) {
      int seen = count.compareAndExchange(now, now + 1);
      if (seen == now) {
        return true;
      }
      now = seen;
    }
    return false;
  }

  /** Acquires a reference to a resource that the caller knows to be open. */
  public void retain() {
    if (!tryRetain()) {
      throw new IllegalStateException(
          "a reference-counted object was retained after its last release");
    }
  }

  public void release() {
    int now = count.decrementAndGet();
    if (now < 0) {
      throw new IllegalStateException(
          "a reference-counted object was released more often than retained");
    }
    if (now == 0) {
      end.run();
    }
  }
}

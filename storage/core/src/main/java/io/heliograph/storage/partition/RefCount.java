package io.heliograph.storage.partition;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reference count that closes a resource when the last reference (lease) is released. It starts
 * at one, for the owner. Thread-safe.
 */
public final class RefCount {

  private final AtomicInteger count = new AtomicInteger(1);
  private final Runnable onLastRelease;

  public RefCount(Runnable onLastRelease) {
    this.onLastRelease = onLastRelease;
  }

  /** Acquires a reference; returns false if the resource is already closed. */
  public boolean tryRetain() {
    int current = count.get();
    while (current > 0) {
      int seen = count.compareAndExchange(current, current + 1);
      if (seen == current) {
        return true;
      }
      current = seen;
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
    int current = count.decrementAndGet();
    if (current < 0) {
      throw new IllegalStateException(
          "a reference-counted object was released more often than retained");
    }
    if (current == 0) {
      onLastRelease.run();
    }
  }
}

package io.heliograph.receiver.ingest;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the memory of requests: received or being received, not yet answered. {@link
 * RequestMemory} says what each counts.
 *
 * <p>A refused reservation is back-pressure: the client is told to come back later.
 *
 * <p>Thread-safe.
 */
public final class InFlightBytes {

  /**
   * A request may pass the limit while all others have no more than one part of it in this many:
   * one of the greatest size gets through whatever the limit is, and two never pass it together.
   */
  private static final int OTHERS_PART = 8;

  private final long limitBytes;
  private final AtomicLong reservedBytes = new AtomicLong();
  private final WaitingLine line = new WaitingLine(this::isRoomy);

  public InFlightBytes(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /**
   * Reserves {@code bytes}, or returns false and reserves nothing.
   *
   * @param own what the same request has already
   */
  boolean tryReserve(long bytes, long own) {
    long before;
    do {
      before = reservedBytes.get();
      if (bytes > limitBytes - before && !mayPassLimit(own, before - own)) {
        return false;
      }
    } while (!reservedBytes.compareAndSet(before, before + bytes));
    return true;
  }

  /**
   * One that has more than all others together may, too: else large requests that arrive side by
   * side could each be refused shortly before its end, for ever.
   */
  private boolean mayPassLimit(long own, long others) {
    return others <= limitBytes / OTHERS_PART || own > others;
  }

  /** Returns what a successful {@link #tryReserve} took. */
  void release(long bytes) {
    long left = reservedBytes.addAndGet(-bytes);
    assert left >= 0 : "released more than was reserved: " + left;
    line.next();
  }

  /** Where requests wait for a moment that come while there is little room. */
  public WaitingLine line() {
    return line;
  }

  /** Whether a request that begins now can be expected to fit. */
  private boolean isRoomy() {
    return reservedBytes.get() <= limitBytes / 2;
  }

  /** Bytes reserved now. */
  public long reservedBytes() {
    return reservedBytes.get();
  }

  /** Share of the limit that is reserved, 0 to 1. */
  double utilisation() {
    return Math.min(1, (double) reservedBytes.get() / limitBytes);
  }
}

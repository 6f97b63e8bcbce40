package io.heliograph.receiver.ingest;

import io.heliograph.base.process.MemoryBudget;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of requests in flight, from their first byte to their response. {@link
 * RequestMemory} defines how much each request counts.
 *
 * <p>A failed reservation results in backpressure: the client receives a retryable error.
 *
 * <p>Thread-safe.
 */
public final class InFlightBytes {

  /**
   * A request may exceed the limit while all others together use at most the limit divided by this.
   * A maximum-size request thus succeeds with any limit, and two never exceed the limit together.
   */
  private static final int OTHERS_DIVISOR = 8;

  private static final String TAG = "exports";

  private final long limitBytes;
  private final MemoryBudget memory;
  private final AtomicLong reservedBytes = new AtomicLong();
  private final AdmissionQueue line = new AdmissionQueue(this::hasCapacity);

  /** Creates a limit that is not part of the process's budget. */
  public InFlightBytes(long limitBytes) {
    this(limitBytes, new MemoryBudget(Long.MAX_VALUE));
  }

  /**
   * @param memory also covers the bytes by which a large request exceeds {@code limitBytes}. Its
   *     limit is therefore the most that one request can have
   */
  public InFlightBytes(long limitBytes, MemoryBudget memory) {
    this.limitBytes = limitBytes;
    this.memory = memory;
  }

  /** The memory above which a request fails however often it is retried. */
  long requestBytesMax() {
    return memory.limitBytes();
  }

  /**
   * Reserves {@code bytes}, or returns false and reserves nothing.
   *
   * @param own the bytes that the same request has already reserved
   */
  boolean tryReserve(long bytes, long own) {
    if (!memory.tryReserve(TAG, bytes)) {
      return false;
    }
    long before;
    do {
      before = reservedBytes.get();
      if (bytes > limitBytes - before && !mayExceedLimit(own, before - own)) {
        memory.release(TAG, bytes);
        return false;
      }
    } while (!reservedBytes.compareAndSet(before, before + bytes));
    return true;
  }

  /**
   * A request that is larger than all others together may also exceed the limit. Otherwise
   * concurrent large requests could all be rejected just before completion, indefinitely.
   */
  private boolean mayExceedLimit(long own, long others) {
    return others <= limitBytes / OTHERS_DIVISOR || own > others;
  }

  /** Releases bytes that {@link #tryReserve} reserved. */
  void release(long bytes) {
    memory.release(TAG, bytes);
    long remaining = reservedBytes.addAndGet(-bytes);
    assert remaining >= 0 : "released more than was reserved: " + remaining;
    line.next();
  }

  /** The queue in which new requests wait briefly while memory is scarce. */
  public AdmissionQueue line() {
    return line;
  }

  /** Whether a request that begins now can be expected to fit. */
  private boolean hasCapacity() {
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

package io.heliograph.query.call;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The queries' share of the CPU, as a token bucket: while there is credit, they come before
 * indexing. Waiting for a CPU costs no credit. Thread-safe.
 */
final class QueryCredit {

  private static final long NANOS_MAX_PER_CORE = Duration.ofSeconds(10).toNanos();

  /** The share is a quarter of each core. */
  private static final int NANOS_PER_EARNED_NANO = 4;

  /** With less, a query would start before indexing only to drop at once. */
  private static final long NANOS_TO_START_PER_CORE = Duration.ofSeconds(1).toNanos();

  /** Reading a thread's CPU time is a system call, so a working thread does it only this often. */
  private static final long CHARGE_INTERVAL_NANOS = Duration.ofMillis(10).toNanos();

  /** The clocks of a thread when it was last charged. */
  private static final class Charged {
    long cpuNanos;
    long nanos;
  }

  private final int cores;
  private final LongSupplier nanoTime;
  private final LongSupplier threadCpuNanos;
  private final ThreadLocal<Charged> charged = ThreadLocal.withInitial(Charged::new);
  private volatile long nanos;
  private long earnedUntilNanos;

  /**
   * @param threadCpuNanos the CPU time of the calling thread since its start
   */
  QueryCredit(int cores, LongSupplier nanoTime, LongSupplier threadCpuNanos) {
    this.cores = cores;
    this.nanoTime = nanoTime;
    this.threadCpuNanos = threadCpuNanos;
    this.nanos = cores * NANOS_MAX_PER_CORE;
    this.earnedUntilNanos = nanoTime.getAsLong();
  }

  /** Whether new work may start before indexing. */
  synchronized boolean canStart() {
    spend(0);
    return nanos >= cores * NANOS_TO_START_PER_CORE;
  }

  /** Whether the calling query thread may stay before indexing. */
  boolean isLeft() {
    if (nanoTime.getAsLong() - charged.get().nanos >= CHARGE_INTERVAL_NANOS) {
      charge();
    }
    return nanos > 0;
  }

  /** Takes the CPU time that the calling query thread has used since it was last charged. */
  void charge() {
    Charged last = charged.get();
    long cpuNanos = threadCpuNanos.getAsLong();
    spend(cpuNanos - last.cpuNanos);
    last.cpuNanos = cpuNanos;
    last.nanos = nanoTime.getAsLong();
  }

  private synchronized void spend(long cpuNanos) {
    long now = nanoTime.getAsLong();
    long earned = cores * ((now - earnedUntilNanos) / NANOS_PER_EARNED_NANO);
    nanos = Math.clamp(nanos + earned - cpuNanos, 0, cores * NANOS_MAX_PER_CORE);
    earnedUntilNanos = now;
  }
}

package io.heliograph.query.call;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The CPU time that queries may use at normal priority. It grows while no query runs. A person who
 * pauses between pages therefore does not wait for ingestion, while constant queries cannot slow
 * ingestion for long. Waiting for a CPU costs no credit. Thread-safe.
 */
final class QueryCredit {

  private static final long NANOS_MAX_PER_CORE = Duration.ofSeconds(10).toNanos();

  /** The gaps between consecutive queries must not be enough for the next one. */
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
  private long idleSinceNanos;
  private int running;

  /**
   * @param threadCpuNanos the CPU time of the calling thread since its start
   */
  QueryCredit(int cores, LongSupplier nanoTime, LongSupplier threadCpuNanos) {
    this.cores = cores;
    this.nanoTime = nanoTime;
    this.threadCpuNanos = threadCpuNanos;
    this.nanos = cores * NANOS_MAX_PER_CORE;
    this.idleSinceNanos = nanoTime.getAsLong();
  }

  /** Whether new work may start at normal priority. */
  synchronized boolean canStart() {
    earn();
    return nanos >= cores * NANOS_TO_START_PER_CORE;
  }

  /** Whether the calling query thread, which has normal priority, may continue at it. */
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
    nanos = Math.max(0, nanos - cpuNanos);
  }

  /** Reports that a query has started, at any priority. */
  synchronized void started() {
    earn();
    running++;
  }

  synchronized void ended() {
    running--;
    idleSinceNanos = nanoTime.getAsLong();
  }

  private synchronized void earn() {
    if (running == 0) {
      long now = nanoTime.getAsLong();
      long earnedPerCore = Math.min(now - idleSinceNanos, NANOS_MAX_PER_CORE);
      nanos = Math.min(nanos + cores * earnedPerCore, cores * NANOS_MAX_PER_CORE);
      idleSinceNanos = now;
    }
  }
}

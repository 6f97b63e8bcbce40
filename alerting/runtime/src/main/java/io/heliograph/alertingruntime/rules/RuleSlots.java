package io.heliograph.alertingruntime.rules;

import java.util.concurrent.Semaphore;

/**
 * Limits the concurrent queries of rules. Thread-safe.
 *
 * <p>In a single queue, 2,000 slow rules of one tenant would delay all others. So each tenant has
 * its own queue, from which only a few rules enter the common one. One tenant cannot take the last
 * slot.
 */
final class RuleSlots {
  private final int perTenant;
  private final Semaphore all;

  /** The slots as one tenant uses them. */
  record OfTenant(Semaphore own, Semaphore all) {
    void acquire() {
      own.acquireUninterruptibly();
      all.acquireUninterruptibly();
    }

    void release() {
      all.release();
      own.release();
    }
  }

  RuleSlots(int perTenant) {
    this.perTenant = perTenant;
    this.all = new Semaphore(perTenant + 1, true);
  }

  OfTenant ofNewTenant() {
    return new OfTenant(new Semaphore(perTenant, true), all);
  }
}

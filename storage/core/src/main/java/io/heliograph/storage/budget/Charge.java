package io.heliograph.storage.budget;

import io.heliograph.base.process.ProcessBudget;

/**
 * The memory of one piece of work that must not fail, as it counts against the process's budget.
 * The work needs a bound of its own. Thread-safe.
 */
public final class Charge implements AutoCloseable {

  private final String tag;
  private long chargedBytes;

  public Charge(String tag) {
    this.tag = tag;
  }

  /** Replaces the charged amount. */
  public synchronized void set(long bytes) {
    ProcessBudget.MEMORY.charge(tag, bytes - chargedBytes);
    chargedBytes = bytes;
  }

  @Override
  public void close() {
    set(0);
  }
}

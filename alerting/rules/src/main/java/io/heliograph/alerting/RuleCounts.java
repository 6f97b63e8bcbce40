package io.heliograph.alerting;

import java.util.concurrent.atomic.LongAdder;

/** Counts rule and group evaluations since startup. Thread-safe. */
public final class RuleCounts {

  private final LongAdder evaluations = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final LongAdder missed = new LongAdder();

  void addEvaluations(long rules, long failed) {
    evaluations.add(rules);
    failures.add(failed);
  }

  void addMissed(long times) {
    missed.add(times);
  }

  /** Evaluations of single rules. */
  public long evaluations() {
    return evaluations.sum();
  }

  /** The failed evaluations. */
  public long failures() {
    return failures.sum();
  }

  /** Group evaluations that were skipped because an earlier one overran or the stores lagged. */
  public long missed() {
    return missed.sum();
  }
}

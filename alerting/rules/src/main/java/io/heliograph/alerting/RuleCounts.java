package io.heliograph.alerting;

import java.util.concurrent.atomic.LongAdder;

/** How often rules and groups were evaluated since the start. Thread-safe. */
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

  /** Evaluations of groups that were left out, because one took too long or data came late. */
  public long missed() {
    return missed.sum();
  }
}

package io.heliograph.analysis.cause.evidence;

import io.heliograph.analysis.cause.evidence.StepCounts.Row;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A rule that nearly all executions in the baseline follow: a step occurs a minimum number of times
 * per execution, or per occurrence of another step. Unlike a step's share, such a rule does not
 * depend on the mix of requests (J.-G. Lou and others, "Mining invariants from console logs for
 * system problem detection", USENIX ATC 2010).
 *
 * @param reference the other step, or {@link #EXECUTION}
 * @param referenceMax its highest count in the baseline
 */
record Invariant(int step, int reference, double ratio, int referenceMax) {

  /** The reference that occurs once in each execution. */
  static final int EXECUTION = -1;

  /** The share of the baseline that may break the rule. */
  private static final double VIOLATION_SHARE_MAX = 0.1;

  /** A count must fall below this fraction of its minimum to break the rule. */
  private static final double TOLERANCE = 0.75;

  /**
   * Empty if the step does not depend on the reference in the baseline.
   *
   * @param having the numbers of the baseline's rows that have each step
   */
  static Optional<Invariant> learn(int step, int reference, List<Row> baseline, BitSet[] having) {
    BitSet applicable = new BitSet();
    applicable.set(0, baseline.size());
    if (reference != EXECUTION) {
      applicable.and(having[reference]);
    }
    BitSet lacking = (BitSet) applicable.clone();
    lacking.andNot(having[step]);
    int allowedViolations = (int) (VIOLATION_SHARE_MAX * applicable.cardinality());
    if (applicable.isEmpty() || lacking.cardinality() > allowedViolations) {
      return Optional.empty();
    }
    double[] ratios = new double[applicable.cardinality()];
    int size = 0;
    int referenceMax = 0;
    for (int i = applicable.nextSetBit(0); i >= 0; i = applicable.nextSetBit(i + 1)) {
      Row row = baseline.get(i);
      ratios[size++] = (double) row.counts()[step] / count(row, reference);
      referenceMax = Math.max(referenceMax, count(row, reference));
    }
    Arrays.sort(ratios);
    return Optional.of(new Invariant(step, reference, ratios[allowedViolations], referenceMax));
  }

  private static int count(Row row, int reference) {
    return reference == EXECUTION ? 1 : row.counts()[reference];
  }

  boolean appliesTo(Row row) {
    return count(row, reference) > 0 && count(row, reference) <= referenceMax;
  }

  boolean isBrokenBy(Row row) {
    return row.counts()[step] < TOLERANCE * ratio * count(row, reference);
  }
}

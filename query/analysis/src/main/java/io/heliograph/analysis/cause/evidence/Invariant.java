package io.heliograph.analysis.cause.evidence;

import io.heliograph.analysis.cause.evidence.StepCounts.Row;
import java.util.Arrays;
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

  /** Empty if the step does not depend on the reference in the baseline. */
  static Optional<Invariant> learn(int step, int reference, List<Row> baseline) {
    double[] ratios = new double[baseline.size()];
    int size = 0;
    int lacking = 0;
    int referenceMax = 0;
    for (Row row : baseline) {
      int count = count(row, reference);
      if (count > 0) {
        ratios[size++] = (double) row.counts()[step] / count;
        lacking += row.has(step) ? 0 : 1;
        referenceMax = Math.max(referenceMax, count);
      }
    }
    int allowedViolations = (int) (VIOLATION_SHARE_MAX * size);
    if (size == 0 || lacking > allowedViolations) {
      return Optional.empty();
    }
    Arrays.sort(ratios, 0, size);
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

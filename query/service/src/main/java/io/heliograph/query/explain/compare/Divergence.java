package io.heliograph.query.explain.compare;

import java.util.Arrays;

/**
 * How differently items are distributed over groups, in the selection and in the baseline.
 *
 * <p>Half the sum of the differences of the groups' shares is 0 for equal distributions and 1 if no
 * group has items of both sets. But two small sets differ by chance, the more the more groups there
 * are. So the mean difference of two random sets of these sizes is taken off, and the rest compared
 * with its maximum.
 *
 * <p>That mean is the sum of the groups' mean deviations. How many of a group's items are drawn for
 * the selection is distributed hypergeometrically; with the variance v the mean deviation is 2v
 * where hardly any is drawn, and a normal distribution's where many are.
 */
final class Divergence {

  private Divergence() {}

  /**
   * @param groups the counts of each
   * @return 0 to 1; 0 if one of the sets is empty
   */
  static double of(long[] groups) {
    double selection = 0;
    double baseline = 0;
    for (long group : groups) {
      selection += TwoCounts.selection(group);
      baseline += TwoCounts.baseline(group);
    }
    if (selection == 0 || baseline == 0) {
      return 0;
    }
    // Equal groups in another order must not give another last digit.
    long[] ordered = groups.clone();
    Arrays.sort(ordered);
    double deviation = 0;
    double byChance = 0;
    double all = selection + baseline;
    for (long group : ordered) {
      double ofSelection = TwoCounts.selection(group);
      double ofBaseline = TwoCounts.baseline(group);
      deviation += Math.abs(ofSelection * baseline - ofBaseline * selection);
      double share = (ofSelection + ofBaseline) / all;
      byChance += meanDeviation(share * (1 - share) * selection * baseline / all);
    }
    double most = 2 * selection * baseline;
    double expected = byChance * all / most;
    return expected >= 1 ? 0 : Math.max(0, (deviation / most - expected) / (1 - expected));
  }

  private static double meanDeviation(double variance) {
    return Math.min(2 * variance, Math.sqrt(2 * variance / Math.PI));
  }
}

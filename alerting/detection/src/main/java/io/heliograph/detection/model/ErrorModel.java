package io.heliograph.detection.model;

/** Whether more of an operation's calls fail than usual, given how many there are. */
final class ErrorModel {

  /** Failed calls that there must be at least. */
  private static final double FEWEST = 4;

  /** The usual failures. It begins with one failure in 200 calls. */
  private double usualErrors;

  private double usualCalls;

  /** By scale: failures, no more than a step may add; all failures; calls; expected failures. */
  private final double[] sum = new double[Decay.SCALES];

  private final double[] all = new double[Decay.SCALES];
  private final double[] calls = new double[Decay.SCALES];
  private final double[] expected = new double[Decay.SCALES];

  /** By scale: the variance that chance explains. */
  private final double[] chance = new double[Decay.SCALES];

  private final Drift[] drift = Drift.of(Decay.SCALES, 0.1);

  private double deviations;

  /** How unusual the failures are, in standard deviations; 0 if there are no more than usual. */
  double deviations() {
    return deviations;
  }

  /** The share of calls that usually fail. */
  double usualShare() {
    return (usualErrors + 1) / (usualCalls + 200);
  }

  /** Standard deviation of the failures, beyond chance, as a share of the usual number. */
  double drift() {
    return Math.sqrt(drift[0].variance());
  }

  /** The smallest share of failures that would now be as unusual as this. */
  double smallestShare(double unusual) {
    double share = usualShare();
    double smallest = 1;
    for (int i = 0; i < Decay.SCALES; i++) {
      if (expected[i] > 0) {
        double more = drift[i].variance() * expected[i] * expected[i];
        double errors = expected[i] + unusual * Math.sqrt(chance[i] + more);
        double fewest = FEWEST * chance[i] / expected[i];
        smallest = Math.min(smallest, Math.max(errors, fewest) / calls[i]);
      }
    }
    return Math.min(1, Math.max(smallest, 1.5 * share + 0.002));
  }

  /** Takes another share of failures as usual. */
  void restart(double share) {
    usualErrors = share * (usualCalls + 200);
    calm();
  }

  /** Forgets failures that are over: the longer sums would tell of them for hours. */
  void calm() {
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = expected[i];
      all[i] = expected[i];
    }
  }

  /**
   * @param weight calls that each span stands for
   */
  void step(double stepCalls, double errors, double weight, double stepDeviations) {
    double share = usualShare();
    double expectedNow = stepCalls * share;
    double chanceNow = weight * expectedNow;
    double believed = errors;
    if (errors > weight) {
      double most = mostOfStep(expectedNow, chanceNow, stepDeviations);
      believed = Math.min(errors, Math.max(weight, most));
    }
    deviations = 0;
    for (int i = 0; i < Decay.SCALES; i++) {
      double kept = Decay.ofScale(i);
      sum[i] = kept * sum[i] + believed;
      all[i] = kept * all[i] + errors;
      calls[i] = kept * calls[i] + stepCalls;
      expected[i] = kept * expected[i] + expectedNow;
      chance[i] = kept * kept * chance[i] + chanceNow;
      if (expected[i] > 0) {
        deviations = Math.max(deviations, unusual(i, share));
        learnDrift(i);
      }
    }
    double believable = expectedNow + 3 * Math.sqrt(chanceNow) + weight;
    usualErrors = Decay.DAY * usualErrors + Math.min(errors, believable);
    usualCalls = Decay.DAY * usualCalls + stepCalls;
  }

  /** The failures of a step that make the shortest sum so much more unusual than it was. */
  private double mostOfStep(double expectedNow, double chanceNow, double stepDeviations) {
    double keep = Decay.ofScale(0);
    double usual = keep * expected[0] + expectedNow;
    double most = stepDeviations + (expected[0] > 0 ? keep * above(0) : 0);
    double chanceOfSum = keep * keep * chance[0] + chanceNow;
    double more = drift[0].variance() * usual * usual / chanceOfSum;
    double scale = usual / chanceOfSum;
    return sumOf(most * most * (1 + more) / 2, usual * scale) / scale - keep * sum[0];
  }

  /**
   * The inverse of {@link #likelihood}. It begins with an approximation that knows of the skew that
   * few failures have, and a step of Newton's method does the rest.
   */
  private static double sumOf(double likelihood, double usual) {
    double seen = usual + Math.sqrt(2 * likelihood * usual) + likelihood / 3;
    return seen - (likelihood(seen, usual) - likelihood) / StrictMath.log(seen / usual);
  }

  /** How unlikely so many more than usual are: the logarithm of a Poisson variable's ratio. */
  private static double likelihood(double seen, double usual) {
    return seen * StrictMath.log(seen / usual) - seen + usual;
  }

  private double unusual(int i, double share) {
    boolean isEnough = sum[i] * expected[i] / chance[i] >= FEWEST;
    boolean isWorthTelling = all[i] > calls[i] * (1.5 * share + 0.002);
    return isEnough && isWorthTelling ? above(i) : 0;
  }

  /**
   * How far a sum is above what is expected, in standard deviations: by the likelihood of a Poisson
   * variable with as much variance as the sum has.
   */
  private double above(int i) {
    double scale = expected[i] / chance[i];
    double seen = sum[i] * scale;
    double usual = expected[i] * scale;
    if (seen <= usual) {
      return 0;
    }
    double more = drift[i].variance() * expected[i] * expected[i] / chance[i];
    return Math.sqrt(2 * likelihood(seen, usual) / (1 + more));
  }

  private void learnDrift(int i) {
    double off = sum[i] - expected[i];
    double square = expected[i] * expected[i];
    double most = 9 * (chance[i] + drift[i].variance() * square) + 1;
    drift[i].learn(Math.min(off * off, most) - chance[i], square);
  }

  void transfer(State state) {
    usualErrors = state.of(usualErrors);
    usualCalls = state.of(usualCalls);
    deviations = state.of(deviations);
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = state.of(sum[i]);
      all[i] = state.of(all[i]);
      calls[i] = state.of(calls[i]);
      expected[i] = state.of(expected[i]);
      chance[i] = state.of(chance[i]);
      drift[i].transfer(state);
    }
  }
}

package io.heliograph.detection.model;

/**
 * Whether an operation has fewer calls than usual: fewer than lately, and fewer than at this time
 * of the week. Calls are counted, so that the fewer there are, the less is made of them.
 */
final class TrafficModel {

  /** The remaining calls must be less than this share; a smaller loss is not reported. */
  private static final double LARGEST_REST = 0.6;

  /** Deviations from which on a loss isn't learned as the new level. */
  private static final double LOST = 4;

  /** Calls of the last minutes and of the last day, and what was usual at those times. */
  private double fastCalls;

  private double fastUsual;
  private double slowCalls;

  private double slowUsual;

  /** Calls of a step in the last minutes: the usual value until a day has passed. */
  private double recentCalls;

  /** By scale: calls, no less than a step may take away; all calls; expected calls. */
  private final double[] sum = new double[Decay.SCALES];

  private final double[] all = new double[Decay.SCALES];
  private final double[] expected = new double[Decay.SCALES];

  /** By scale: the variance that chance explains. */
  private final double[] chance = new double[Decay.SCALES];

  private final Drift[] drift = Drift.of(Decay.SCALES, 0.01);

  private double usualNow;
  private double deviations;

  /** How unusual the loss is, in standard deviations; 0 if there is none. */
  double deviations() {
    return deviations;
  }

  /** Calls that were usual in the newest step. */
  double usualCalls() {
    return usualNow;
  }

  /** Standard deviation of a step's calls, beyond chance, as a share of the usual number. */
  double drift() {
    return Math.sqrt(drift[0].variance());
  }

  /**
   * The largest part of the usual calls that, if no more came, would now be as unusual as this.
   *
   * @return 0 if even their absence would not
   */
  double smallestLoss(double unusual) {
    double part = 0;
    for (int i = 0; i < Decay.SCALES; i++) {
      double variance = chance[i] + drift[i].variance() * expected[i] * expected[i];
      part = Math.max(part, 1 - unusual * Math.sqrt(variance) / Math.max(1e-9, expected[i]));
    }
    return Math.min(part, LARGEST_REST);
  }

  /** Takes another level as usual: this many times the present one. */
  void restart(double factor) {
    fastCalls *= factor;
    slowCalls *= factor;
    calm();
  }

  /** Forgets a loss that is over: the longer sums would tell of it for hours. */
  void calm() {
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = expected[i];
      all[i] = expected[i];
    }
  }

  /**
   * @param weight calls that each span stands for
   */
  void step(Season season, double calls, double weight, double stepDeviations) {
    double usual = seasonCalls(season, calls);
    recentCalls = slowUsual > 0 ? recentCalls + (1 - Decay.MINUTES) * (calls - recentCalls) : calls;
    double lowest = season.isKnown() ? season.lowestCalls() : usual;
    if (slowUsual == 0) {
      fastCalls = calls + 1;
      slowCalls = calls + 1;
      fastUsual = usual + 1;
      slowUsual = usual + 1;
    }
    double slowLevel = slowCalls / slowUsual;
    double fastLevel = (fastCalls + 30 * slowLevel) / (fastUsual + 30);
    double expectedNow = Math.min(usual, 1.1 * lowest) * Math.min(fastLevel, slowLevel);
    usualNow = usual * fastLevel;
    compare(calls, expectedNow, weight, stepDeviations);
    learn(calls, usual, slowLevel, weight);
  }

  private double seasonCalls(Season season, double calls) {
    if (season.isKnown()) {
      return Math.max(1e-3, season.usualCalls());
    }
    return Math.max(1e-3, slowUsual > 0 ? recentCalls : calls);
  }

  private void compare(double calls, double expectedNow, double weight, double stepDeviations) {
    double keep = Decay.ofScale(0);
    double soon = keep * expected[0] + expectedNow;
    double chanceNow = weight * expectedNow;
    double spread =
        Math.sqrt(keep * keep * chance[0] + chanceNow + drift[0].variance() * soon * soon);
    double believed = Math.max(calls, expectedNow - stepDeviations * spread);
    deviations = 0;
    for (int i = 0; i < Decay.SCALES; i++) {
      double kept = Decay.ofScale(i);
      sum[i] = kept * sum[i] + believed;
      all[i] = kept * all[i] + calls;
      expected[i] = kept * expected[i] + expectedNow;
      chance[i] = kept * kept * chance[i] + chanceNow;
      double off = sum[i] - expected[i];
      double variance = chance[i] + drift[i].variance() * expected[i] * expected[i];
      double unusual = -off / Math.sqrt(variance);
      if (all[i] < LARGEST_REST * expected[i] && unusual > deviations) {
        deviations = unusual;
      }
      drift[i].learn(Math.min(off * off, 9 * variance) - chance[i], expected[i] * expected[i]);
    }
  }

  /** Neither a loss nor a spike is a new level: the old one is kept, and replaced slowly. */
  private void learn(double calls, double usual, double slowLevel, double spanWeight) {
    double known = usual * fastCalls / fastUsual;
    double weight = 1;
    if (deviations > LOST) {
      weight = 0.1;
    } else if (calls > 1.5 * known + 3 * Math.sqrt(spanWeight * known) + 3 * spanWeight) {
      weight = 0.05;
    }
    double keep = 1 - (1 - Decay.MINUTES) * weight;
    fastCalls = keep * fastCalls + weight * Math.min(calls, 2 * known + 10);
    fastUsual = keep * fastUsual + weight * usual;
    slowCalls = Decay.DAY * slowCalls + Math.min(calls, 3 * usual * slowLevel + 10);
    slowUsual = Decay.DAY * slowUsual + usual;
  }

  void transfer(State state) {
    fastCalls = state.of(fastCalls);
    fastUsual = state.of(fastUsual);
    slowCalls = state.of(slowCalls);
    recentCalls = state.of(recentCalls);
    slowUsual = state.of(slowUsual);
    deviations = state.of(deviations);
    usualNow = state.of(usualNow);
    for (int i = 0; i < Decay.SCALES; i++) {
      sum[i] = state.of(sum[i]);
      all[i] = state.of(all[i]);
      expected[i] = state.of(expected[i]);
      chance[i] = state.of(chance[i]);
      drift[i].transfer(state);
    }
  }
}

package io.heliograph.base.location;

/** The requests of one service and environment, inside a location and in all locations. */
record Split(String service, Sums inside, Sums all) {
  /** The requests of some pods. */
  record Sums(Outcomes now, Outcomes before) {
    Sums() {
      this(new Outcomes(), new Outcomes());
    }

    void add(PodGroup group) {
      now.add(group.now(), 1);
      before.add(group.before(), 1);
    }

    /** The evidence that the pods are worse than in their baseline. */
    double againstBaseline(Effect effect) {
      return now.isEmpty() || before.isEmpty() ? 0 : Likelihood.ofWorse(effect, now, before, 0);
    }
  }

  boolean hasPeers() {
    return !peers().isEmpty();
  }

  private Outcomes peers() {
    return all.now.plus(inside.now, -1);
  }

  /** The evidence that the pods inside are worse than their peers, which must exist. */
  double againstPeers(Effect effect) {
    return Likelihood.ofWorse(effect, inside.now, peers(), normalDifference(effect));
  }

  /** A zone that is far from the database is always slower, which is no anomaly. */
  private double normalDifference(Effect effect) {
    Outcomes peers = all.before.plus(inside.before, -1);
    return inside.before.isEmpty() || peers.isEmpty()
        ? 0
        : Math.max(0, inside.before.mean(effect) - peers.mean(effect));
  }

  /**
   * Whether the location accounts for the service's change. If errors rise from 0 to 70 % inside
   * and to 60 % outside, the service has another fault.
   */
  boolean isExplained(Effect effect) {
    if (!hasPeers()) {
      return all.againstBaseline(effect) > 1;
    }
    double outside = peers().mean(effect);
    double riseOutside = all.before.isEmpty() ? 0 : outside - all.before.mean(effect);
    return againstPeers(effect) > 0 && inside.now.mean(effect) - outside >= riseOutside;
  }
}

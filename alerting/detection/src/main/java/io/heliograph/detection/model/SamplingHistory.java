package io.heliograph.detection.model;

import java.util.List;

/**
 * Compares a service's sampling probability with its mean over the time in which the baselines of
 * error patterns are learned.
 */
public final class SamplingHistory {

  /** Decaying sums of the probabilities and of the steps. */
  private double probabilities;

  private double steps;

  /**
   * Adds a step, whose operations have been scored.
   *
   * @return the current probability as a multiple of the mean; at least 1
   */
  public double step(List<OperationModel> operations) {
    double maxCalls = 0;
    double probability = 1;
    // The busiest operation has the best estimate.
    for (OperationModel operation : operations) {
      if (operation.baselineCalls() > maxCalls) {
        maxCalls = operation.baselineCalls();
        probability = 1 / operation.spanWeight();
      }
    }
    probabilities = probabilities * Decay.HOURS + probability;
    steps = steps * Decay.HOURS + 1;
    return Math.max(1, probability * steps / probabilities);
  }

  public void transfer(State state) {
    probabilities = state.of(probabilities);
    steps = state.of(steps);
  }
}

package io.heliograph.detection.detector;

import io.heliograph.detection.attribution.CallGraph;
import io.heliograph.detection.model.OperationModel;

/**
 * Distinguishes a stalled consumer from one that has no messages, as after a market's close. The
 * producers' own spans are not modelled, so it checks the traffic of the services upstream.
 */
record Producers(Services services, CallGraph calls) {

  /** The fraction of the consumer's traffic that must still arrive upstream. */
  private static final double REMAINING_MIN = 0.5;

  /** A loss upstream of this fraction of the consumer's traffic can explain its silence. */
  private static final double LOST_MAX = 0.25;

  /**
   * Whether the services that call a consumer, directly or indirectly, still have their traffic.
   *
   * @param baselineCalls the consumer's baseline calls per step
   */
  boolean areSteady(String consumer, double baselineCalls) {
    double remaining = 0;
    double lost = 0;
    for (ServiceDetector service : services.all()) {
      if (!service.name().equals(consumer) && calls.reaches(service.name(), consumer)) {
        for (OperationModel operation : service.operations()) {
          remaining += operation.currentCalls();
          lost += operation.lostCalls();
        }
      }
    }
    return remaining >= REMAINING_MIN * baselineCalls && lost < LOST_MAX * baselineCalls;
  }
}

package io.heliograph.detection.detector;

import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.LocalStep;

/**
 * The tenant-wide values of one step, shared by all of the tenant's services.
 *
 * @param pauseSeconds how long the tenant has had no spans, including this step
 * @param level the tenant's traffic relative to its baseline; see {@link
 *     io.heliograph.detection.model.ServiceStep#tenantLevel}
 */
record TenantStep(LocalStep time, long pauseSeconds, double level, Producers producers) {

  /**
   * See {@link Producers#areSteady}. A producer in its first hour skips a pause of the whole
   * tenant, so its model still shows the traffic before it. A pause of several steps therefore
   * answers the question.
   */
  boolean areProducersSteady(String consumer, double baselineCalls) {
    return pauseSeconds <= Step.SECONDS && producers.areSteady(consumer, baselineCalls);
  }
}

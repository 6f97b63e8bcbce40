package io.heliograph.detection.model;

import io.heliograph.detection.calendar.LocalStep;

/**
 * The service-wide values of one step, shared by all of the service's monitors.
 *
 * @param stepDeviations the most that the step can add to a score
 * @param hasNewVersion whether the service was deployed in the last hours
 * @param tenantLevel the recent traffic of the tenant's median service, relative to its baseline;
 *     at most 1. It shows a quiet day sooner than an operation with few calls can
 * @param load the service's traffic as a multiple of its baseline; at least 1
 * @param samplingRise the service's sampling probability as a multiple of its recent mean; at least
 *     1
 */
public record ServiceStep(
    LocalStep time,
    double stepDeviations,
    boolean hasNewVersion,
    double tenantLevel,
    double load,
    double samplingRise,
    Peers peers) {

  /** Adds the sampling rise, which is known only after the operations are scored. */
  public ServiceStep withSamplingRise(double rise) {
    return new ServiceStep(time, stepDeviations, hasNewVersion, tenantLevel, load, rise, peers);
  }
}

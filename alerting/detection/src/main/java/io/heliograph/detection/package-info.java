/**
 * The value types of anomaly detection: steps and decisions as input, incidents as output, and the
 * settings. All are immutable.
 *
 * <p>Starting points: {@link io.heliograph.detection.Step}, {@link
 * io.heliograph.detection.Incident}. The package {@code detector} turns steps into incidents.
 */
@NullMarked
package io.heliograph.detection;

import org.jspecify.annotations.NullMarked;

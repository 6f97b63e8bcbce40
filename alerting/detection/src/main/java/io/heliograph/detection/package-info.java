/**
 * The terms of anomaly detection: the steps and decisions that go in, the incidents that come out,
 * and the settings. All are immutable.
 *
 * <p>Starting points: {@link io.heliograph.detection.Step}, {@link
 * io.heliograph.detection.Incident}. The package {@code detector} makes the one of the other.
 */
@NullMarked
package io.heliograph.detection;

import org.jspecify.annotations.NullMarked;

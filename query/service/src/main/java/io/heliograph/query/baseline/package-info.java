/**
 * Baselines for the series of a user's expression, for charts and rules.
 *
 * <p>Starting points: {@link io.heliograph.query.baseline.SeriesExpectations} serves charts, {@link
 * io.heliograph.query.baseline.BaselineTraining} defines the training data, and {@link
 * io.heliograph.query.baseline.GaugeModel} learns from it.
 */
@NullMarked
package io.heliograph.query.baseline;

import org.jspecify.annotations.NullMarked;

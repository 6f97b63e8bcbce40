/**
 * How good a detector is on somebody's own data: faults are made in it, and it is counted which are
 * found. {@link io.heliograph.detection.backtest.Backtest} is where to start.
 *
 * <p>Faults are a function of a seed and of the steps, so a backtest can be repeated.
 */
@NullMarked
package io.heliograph.detection.backtest;

import org.jspecify.annotations.NullMarked;

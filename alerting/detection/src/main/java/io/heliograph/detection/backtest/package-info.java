/**
 * Measures a detector on real data by injecting faults and counting how many it finds. Starting
 * point: {@link io.heliograph.detection.backtest.Backtest}.
 *
 * <p>The faults depend only on a seed and the steps, so a backtest is repeatable.
 */
@NullMarked
package io.heliograph.detection.backtest;

import org.jspecify.annotations.NullMarked;

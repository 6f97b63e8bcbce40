/**
 * {@code heliograph backtest}: what the detection would have found in the past. {@link
 * io.heliograph.cli.backtest.BacktestCommand} is the command.
 */
@NullMarked
package io.heliograph.cli.backtest;

import org.jspecify.annotations.NullMarked;

package io.heliograph.analysis.change;

/**
 * The level of a series over a time range.
 *
 * @param mean the mean over the whole range
 * @param deviation standard deviation of the means of the range's parts; NaN if fewer than two have
 *     a mean
 * @param chance standard deviation of a counter's mean from Poisson noise alone; 0 for other types
 * @param isSettled whether the series existed for at least half of the range; values during process
 *     startup are not representative
 */
record MetricLevel(double mean, double deviation, double chance, boolean isSettled) {}

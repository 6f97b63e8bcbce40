package io.heliograph.detection.model;

/**
 * An observation in the units of its signal.
 *
 * @param low the lower bound of the range that contains 95% of the baseline's values; {@code high}
 *     is the upper bound
 * @param smallestFound the value at the minimum detectable change; 0 if there is none
 * @param seconds a duration whose meaning depends on the signal; see {@link
 *     io.heliograph.detection.Finding#seconds}
 */
record Reading(double seen, double low, double high, double smallestFound, double seconds) {}

/**
 * Learns the baseline of an arbitrary series of values.
 *
 * <p>Starting point: {@link io.heliograph.detection.gauge.GaugeModel}. It has no threads.
 */
@NullMarked
package io.heliograph.detection.gauge;

import org.jspecify.annotations.NullMarked;

/**
 * Learns what is usual for one series of values, whatever they measure.
 *
 * <p>Starting point: {@link io.heliograph.detection.gauge.GaugeModel}. It has no threads.
 */
@NullMarked
package io.heliograph.detection.gauge;

import org.jspecify.annotations.NullMarked;

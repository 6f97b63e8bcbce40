/**
 * The detection lab: generated fleets with injected faults, and the scoring of the detector's
 * alerts against those faults.
 *
 * <p>Starting point: {@link io.heliograph.bench.detection.DetectionBench}. A fleet is a function of
 * its seed, so the order of random draws must not change. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.detection;

import org.jspecify.annotations.NullMarked;

/**
 * Measures anomaly detection for single series on real data with public labels.
 *
 * <p>Start with {@link io.heliograph.bench.gauge.GaugeBench}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.gauge;

import org.jspecify.annotations.NullMarked;

/**
 * Measures the metric store at high cardinality: time, heap and disk per series.
 *
 * <p>Start with {@link io.heliograph.bench.series.SeriesBench}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.series;

import org.jspecify.annotations.NullMarked;

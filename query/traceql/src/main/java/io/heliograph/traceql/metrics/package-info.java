/**
 * Makes series of the spans of many tables.
 *
 * <p>Starting point: {@link io.heliograph.traceql.metrics.SeriesQuery}, which is immutable. Each
 * thread has a {@link io.heliograph.traceql.metrics.SeriesAccumulator} of its own, with a {@code
 * Collector} for each function. An accumulator is a partial result: it holds plain values only, and
 * accumulators merge in any order. Rates, quantiles, rankings and arithmetic are computed after the
 * last merge.
 */
@NullMarked
package io.heliograph.traceql.metrics;

import org.jspecify.annotations.NullMarked;

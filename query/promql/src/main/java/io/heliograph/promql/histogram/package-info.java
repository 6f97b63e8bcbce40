/**
 * Arithmetic on Prometheus native histograms, and estimates from classic histograms.
 *
 * <p>Entry points: {@link io.heliograph.promql.histogram.FloatHistogram} is the value type, {@link
 * io.heliograph.promql.histogram.HistogramSum} adds, subtracts and averages, and {@link
 * io.heliograph.promql.histogram.ClassicHistogram} represents series with an {@code le} label.
 *
 * <p>This package creates no annotations. Its objects expose the conditions that PromQL reports to
 * users.
 */
@NullMarked
package io.heliograph.promql.histogram;

import org.jspecify.annotations.NullMarked;

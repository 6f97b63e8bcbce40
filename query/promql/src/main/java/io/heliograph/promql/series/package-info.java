/**
 * Series as PromQL sees them: labels, and samples of floats or histograms in time order.
 *
 * <p>Starting points: {@link io.heliograph.promql.series.SeriesSource} is where the engine gets
 * series from, {@link io.heliograph.promql.series.StoredSeries} is one of them. Everything but the
 * source is immutable.
 */
@NullMarked
package io.heliograph.promql.series;

import org.jspecify.annotations.NullMarked;

/**
 * The PromQL data model: labels, and float or histogram samples in time order.
 *
 * <p>Entry points: {@link io.heliograph.promql.series.SeriesSource} supplies series to the engine,
 * and {@link io.heliograph.promql.series.StoredSeries} is one such series. Everything except the
 * source is immutable.
 */
@NullMarked
package io.heliograph.promql.series;

import org.jspecify.annotations.NullMarked;

/**
 * The data model: series identities as in OTLP, points as columns, and their OTLP encoding.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.series.Series} and {@link
 * io.heliograph.metricstore.series.SeriesPoints}.
 */
@NullMarked
package io.heliograph.metricstore.series;

import org.jspecify.annotations.NullMarked;

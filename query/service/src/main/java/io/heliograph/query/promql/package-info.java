/**
 * PromQL over the metric store. OTLP metrics appear as the series that Prometheus makes of them.
 *
 * <p>Starting points: {@link io.heliograph.query.promql.PromqlQueries} answers queries and {@link
 * io.heliograph.query.promql.SeriesLists} tells what there is, {@link
 * io.heliograph.query.promql.StoreSeries} is what the engine sees of the store. Names and labels
 * follow the specification "Prometheus and OpenMetrics Compatibility" of OpenTelemetry.
 */
@NullMarked
package io.heliograph.query.promql;

import org.jspecify.annotations.NullMarked;

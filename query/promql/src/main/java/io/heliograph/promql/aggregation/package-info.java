/**
 * Aggregations over series, such as {@code sum} and {@code topk}.
 *
 * <p>Entry point: {@link io.heliograph.promql.aggregation.Aggregations}, which assigns series to
 * {@code Group}s on the query's thread. A {@code PartialAggregation} reduces batches of series on
 * the threads that read them.
 */
@NullMarked
package io.heliograph.promql.aggregation;

import org.jspecify.annotations.NullMarked;

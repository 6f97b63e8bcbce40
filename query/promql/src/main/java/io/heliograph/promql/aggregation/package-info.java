/**
 * Aggregations over series, such as {@code sum} and {@code topk}.
 *
 * <p>Starting point: {@link io.heliograph.promql.aggregation.Aggregations}, which deals series to
 * {@code Group}s. Confined to one thread.
 */
@NullMarked
package io.heliograph.promql.aggregation;

import org.jspecify.annotations.NullMarked;

/**
 * Queries for numbers: PromQL's engine evaluates them over series that are made of lines.
 *
 * <p>Starting point: {@link io.heliograph.logql.metric.MetricSearch}. In PromQL's tree each range
 * aggregation is a series selector whose name is its text; {@code Pushdown} gives it the grouping
 * above it. {@code LogSeries} gives the engine those series: {@code LogReading} reads the lines of
 * a selector once, oldest first, for all that is made of them, and a {@code SlidingWindow} for each
 * series keeps what is known of the lines in range.
 *
 * <p>A query is confined to one thread.
 */
@NullMarked
package io.heliograph.logql.metric;

import org.jspecify.annotations.NullMarked;

/**
 * Metric queries: the PromQL engine evaluates them over series that are computed from log lines.
 *
 * <p>Starting point: {@link io.heliograph.logql.metric.MetricSearch}. In the PromQL tree each range
 * aggregation is a series selector whose name is its text; {@code Pushdown} gives it the grouping
 * above it. {@code LogSeries} provides those series. {@code LogReading} scans the pages of a
 * selector once for all its aggregations, in no order. Each worker fills a {@code RangePartial} per
 * aggregation, with a {@code PartialAggregate} per series and slice of time. After the workers'
 * results are merged, a {@code SlidingWindow} combines the slices of each step.
 *
 * <p>A partial result is confined to one thread at a time, and all else to the query's thread.
 */
@NullMarked
package io.heliograph.logql.metric;

import org.jspecify.annotations.NullMarked;

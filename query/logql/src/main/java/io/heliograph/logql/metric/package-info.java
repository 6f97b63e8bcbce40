/**
 * LogQL metric queries, which the PromQL engine evaluates over series computed from log lines.
 *
 * <p>Entry point: {@link io.heliograph.logql.metric.MetricSearch}. In the PromQL tree, each range
 * aggregation is a series selector named by its query text. {@code Pushdown} moves the enclosing
 * grouping into it, and {@code LogSeries} provides its series. {@code SharedScan} scans the pages
 * of a selector once for all its aggregations, in any order. Each worker fills a {@code
 * RangePartial} per aggregation, with a {@code PartialAggregate} per series and time slice. After
 * the workers' results are merged, and then those of all stores ({@code RangeScan}), a {@code
 * SlidingWindow} combines the slices of each step. {@code MetricEstimate} runs the same scans on a
 * sample.
 *
 * <p>A partial result is confined to one thread at a time. All other objects are confined to the
 * query's thread.
 */
@NullMarked
package io.heliograph.logql.metric;

import org.jspecify.annotations.NullMarked;

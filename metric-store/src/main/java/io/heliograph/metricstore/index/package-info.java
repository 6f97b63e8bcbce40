/**
 * The series index, which finds the series that match a filter.
 *
 * <p>A series is four ordinals, one into each dictionary of parts: metric, resource, scope and
 * attributes. Each term maps to the parts that contain it, so a part that thousands of series share
 * is indexed once. Each part maps to its series. A filter compiles to a test of a series' four
 * ordinals. Entry points: {@link io.heliograph.metricstore.index.SeriesFilter} and {@link
 * io.heliograph.metricstore.index.TermLookup}.
 */
@NullMarked
package io.heliograph.metricstore.index;

import org.jspecify.annotations.NullMarked;

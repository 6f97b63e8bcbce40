/**
 * Converts the files of the metric store: its blocks, and its manifest with the open steps of span
 * metrics.
 *
 * <p>Starting point: {@link io.heliograph.upgrade.metrics.MetricConversions}. All classes run on
 * the caller's thread.
 */
@NullMarked
package io.heliograph.upgrade.metrics;

import org.jspecify.annotations.NullMarked;

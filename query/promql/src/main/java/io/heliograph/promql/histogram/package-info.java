/**
 * Arithmetic of Prometheus's native histograms, as PromQL needs it, and the estimates made from
 * classic histograms.
 *
 * <p>Starting points: {@link io.heliograph.promql.histogram.FloatHistogram} is the value, {@link
 * io.heliograph.promql.histogram.HistogramSum} adds, subtracts and averages, {@link
 * io.heliograph.promql.histogram.ClassicHistogram} stands for series with an {@code le} label.
 *
 * <p>Nothing here knows of annotations. The conditions that PromQL reports to its user can be
 * queried from the objects that found them.
 */
@NullMarked
package io.heliograph.promql.histogram;

import org.jspecify.annotations.NullMarked;

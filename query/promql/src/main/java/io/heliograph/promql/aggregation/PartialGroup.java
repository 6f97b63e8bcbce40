package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;

/**
 * A group of an aggregation, reduced over some of its series.
 *
 * @param losesName whether the metric name is to be dropped, as in {@link SeriesValues}
 */
public record PartialGroup(Labels labels, boolean losesName, AccumulatorState state) {}

package io.heliograph.query.alert;

import io.heliograph.promql.series.Labels;

/**
 * A series that an expression gives. Its arrays are to be read only.
 *
 * @param unixMillis the steps at which there is a value, in order
 * @param values as many; 0 where it is a histogram
 */
@SuppressWarnings("ArrayRecordComponent")
public record ValueSeries(Labels labels, long[] unixMillis, double[] values) {}

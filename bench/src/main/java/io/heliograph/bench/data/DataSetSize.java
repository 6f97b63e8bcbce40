package io.heliograph.bench.data;

/**
 * The size of a data set.
 *
 * @param traces the number of traces, each with about 30 spans
 * @param logRecords the number of log records
 * @param series the number of time series; a multiple of {@code requestItems} for each of
 *     otlpload's 200 pods fills all their requests
 * @param pointsOfSeries the number of data points per series
 * @param requestItems the number of items per request, regardless of the time they cover
 */
public record DataSetSize(
    int traces, int logRecords, int series, int pointsOfSeries, int requestItems) {}

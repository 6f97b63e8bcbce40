package io.heliograph.testkit.prometheus;

import java.util.List;
import java.util.SortedMap;

/**
 * A native histogram.
 *
 * @param isFloat whether counts are sent as doubles
 * @param startUnixMillis 0 if it is not known; 1.0 does not send it
 * @param negative counts by the index of their bucket, without empty ones
 * @param bounds of the custom schema -53
 */
public record HistogramSample(
    long unixMillis,
    long startUnixMillis,
    boolean isFloat,
    int schema,
    double count,
    double sum,
    double zeroThreshold,
    double zeroCount,
    SortedMap<Integer, Double> negative,
    SortedMap<Integer, Double> positive,
    List<Double> bounds) {}

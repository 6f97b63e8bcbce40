package io.heliograph.testkit.prometheus;

import java.util.List;
import java.util.SortedMap;

/**
 * A native histogram.
 *
 * @param isFloat whether counts are sent as doubles
 * @param startUnixMillis 0 if unknown; not sent in remote write 1.0
 * @param negative the counts of non-empty negative buckets, by bucket index
 * @param bounds the custom bucket bounds for schema -53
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

package io.heliograph.logindex.result;

/**
 * The result of an aggregation.
 *
 * @param merged the accumulators of all workers, merged
 */
public record Aggregated<A>(A merged, ResultStatistics statistics) {}

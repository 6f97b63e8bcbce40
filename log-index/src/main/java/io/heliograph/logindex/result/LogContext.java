package io.heliograph.logindex.result;

/**
 * A record and its neighbours from the same resource.
 *
 * @param batch the records, in time order
 * @param position index of the requested record in the batch
 * @param statistics completeness and cost
 */
public record LogContext(LogBatch batch, int position, ResultStatistics statistics) {}

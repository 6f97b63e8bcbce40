package io.heliograph.query.cache;

/**
 * The state of the result cache. Counts are since the start.
 *
 * @param hits lookups that evaluated no step
 * @param partialHits lookups that evaluated some of their steps
 * @param misses lookups that evaluated all steps
 * @param evictions entries that were removed for lack of room or after an hour without use
 * @param sizeBytes estimated heap of all entries
 */
public record ResultCacheStatistics(
    long hits, long partialHits, long misses, long evictions, long sizeBytes) {}

package io.heliograph.query.cache;

/**
 * Result cache statistics. Counts are cumulative since startup.
 *
 * @param hits lookups that evaluated no step
 * @param partialHits lookups that evaluated some of their steps
 * @param misses lookups that evaluated all steps
 * @param evictions entries removed for lack of space or after an hour without use
 * @param sizeBytes estimated heap size of all entries
 */
public record ResultCacheStatistics(
    long hits, long partialHits, long misses, long evictions, long sizeBytes) {}

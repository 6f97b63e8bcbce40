package io.heliograph.objectstore.cache;

/**
 * The size of a cache, and its counters since it was opened. Immutable.
 *
 * @param heldBytes the bytes on disk
 * @param hits reads served from the cache
 * @param misses reads that waited for a request, possibly another reader's, or that failed
 * @param diskFailures files of the cache that could not be written, read or deleted
 */
public record CacheStatistics(long heldBytes, long hits, long misses, long diskFailures) {}

package io.heliograph.objectstore.cache;

/**
 * The size of a cache, and its counters since it was opened. Immutable.
 *
 * @param heldBytes on the disk
 * @param hits reads that found their bytes here
 * @param misses reads that waited for a request, their own or not, or failed for lack of one
 * @param diskFailures files of the cache that could not be written, read or deleted
 */
public record CacheStatistics(long heldBytes, long hits, long misses, long diskFailures) {}

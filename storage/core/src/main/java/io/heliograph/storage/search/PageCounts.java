package io.heliograph.storage.search;

/**
 * The number of pages that a search must consider.
 *
 * @param inRange pages that may have a row in the time range
 * @param candidates pages in the range that may have a match
 */
public record PageCounts(int inRange, int candidates) {}

package io.heliograph.storage.search;

/**
 * How much of a store a search has to look through.
 *
 * @param inRange pages that can have a row in its range of time
 * @param candidates pages in the range that can have a match
 */
public record PageCounts(int inRange, int candidates) {}

package io.heliograph.query.call;

/**
 * How busy queries are.
 *
 * @param running calls that have a turn
 * @param waiting calls in line
 * @param refused calls since the start that found no place in line, or waited in vain
 */
public record QueryLoad(int running, int waiting, long refused) {}

package io.heliograph.bench.race;

import java.time.Duration;

/**
 * The size and length of a race. Immutable.
 *
 * @param scale 1 is 4 million log records, 3.6 million spans, and 50,000 series of four hours
 * @param seed of the data
 * @param only the text that the name of a query must contain
 * @param warmUp of each query on each server
 * @param round each server repeats a query for this long in each round
 */
public record RaceOptions(double scale, long seed, String only, Duration warmUp, Duration round) {}

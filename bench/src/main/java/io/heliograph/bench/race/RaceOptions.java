package io.heliograph.bench.race;

import java.time.Duration;

/**
 * The size and length of a race. Immutable.
 *
 * @param scale 1 is 4 million log records, 3.6 million spans, and 50,000 series of four hours; in a
 *     {@link FleetRace}, 30 seconds
 * @param seed the seed for generating data
 * @param only the text that the name of a query must contain
 * @param warmUp the warm-up time of each query on each server
 * @param round how long each server repeats a query in each round
 */
public record RaceOptions(double scale, long seed, String only, Duration warmUp, Duration round) {}

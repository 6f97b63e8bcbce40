package io.heliograph.ingestlog.file;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * A log's location and dependencies.
 *
 * @param directory holds the segments and nothing else
 * @param random source of markers and incarnations; must be unpredictable to clients
 * @param nanoTime monotonic clock
 */
record LogSetup(
    Path directory, FileIngestLogConfig config, RandomGenerator random, LongSupplier nanoTime) {}

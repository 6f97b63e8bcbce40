/**
 * Runs Heliograph in a separate process for whole-server benchmarks, and compares the CPU time of
 * its ingestion with that of a release.
 *
 * <p>Start with {@link io.heliograph.bench.server.ServerUnderTest}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.server;

import org.jspecify.annotations.NullMarked;

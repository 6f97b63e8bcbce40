/**
 * Runs Heliograph in a separate process for whole-server benchmarks: startup, warm-up, and loading
 * servers in turn.
 *
 * <p>Start with {@link io.heliograph.bench.server.ServerUnderTest}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.server;

import org.jspecify.annotations.NullMarked;

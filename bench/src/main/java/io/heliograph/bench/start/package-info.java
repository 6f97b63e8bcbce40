/**
 * Measures a newly started server: startup time, idle resource usage, and the warm-up of ingestion.
 *
 * <p>Start with {@link io.heliograph.bench.start.StartBench} and {@link
 * io.heliograph.bench.start.WarmUpBench}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.start;

import org.jspecify.annotations.NullMarked;

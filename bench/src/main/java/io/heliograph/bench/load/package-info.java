/**
 * The load generator. It sends prepared requests over several connections.
 *
 * <p>Start with {@link io.heliograph.bench.load.LoadGenerator}, which sends to an {@link
 * io.heliograph.bench.load.OtlpTarget}. Targets are thread-safe.
 */
@NullMarked
package io.heliograph.bench.load;

import org.jspecify.annotations.NullMarked;

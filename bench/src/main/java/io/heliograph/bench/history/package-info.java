/**
 * Measures reads of evicted partitions in the driver's own process. A directory acts as the object
 * store, behind a {@link io.heliograph.bench.history.SimulatedNetwork} and the server's cache.
 *
 * <p>{@link io.heliograph.bench.history.DayBench} uses a few full-size partitions, and {@link
 * io.heliograph.bench.history.ManyPartitionsBench} uses many small ones.
 */
@NullMarked
package io.heliograph.bench.history;

import org.jspecify.annotations.NullMarked;

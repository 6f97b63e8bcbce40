/**
 * Starts and stops the processes under measurement, and collects their operating system statistics
 * and disk usage.
 *
 * <p>Start with {@link io.heliograph.bench.process.MeasuredProcess}, which is confined to one
 * thread. Any thread may read operating system statistics.
 */
@NullMarked
package io.heliograph.bench.process;

import org.jspecify.annotations.NullMarked;

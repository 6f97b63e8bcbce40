/**
 * The read path: selects a tenant's series in blocks and generations, and reads their points.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.read.ReadSession} selects series and reads
 * their points from each {@link io.heliograph.metricstore.read.ReadSource}; {@link
 * io.heliograph.metricstore.read.SeriesScan} is a read that the caller controls. The {@link
 * io.heliograph.metricstore.read.SelectionCache} keeps selected series between reads.
 *
 * <p>A session is confined to one thread, and is forked for others.
 */
@NullMarked
package io.heliograph.metricstore.read;

import org.jspecify.annotations.NullMarked;

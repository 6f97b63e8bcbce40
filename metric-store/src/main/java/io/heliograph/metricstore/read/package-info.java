/**
 * One read of a tenant's series: the blocks and generations that it holds, and the points in them.
 *
 * <p>Starting points: {@link io.heliograph.metricstore.read.ReadSession} selects series and reads
 * their points from each {@link io.heliograph.metricstore.read.ReadSource}; {@link
 * io.heliograph.metricstore.read.SeriesScan} is a read that others drive. The {@link
 * io.heliograph.metricstore.read.SelectionCache} keeps selected series between reads.
 *
 * <p>A session is confined to one thread, and is forked for others.
 */
@NullMarked
package io.heliograph.metricstore.read;

import org.jspecify.annotations.NullMarked;

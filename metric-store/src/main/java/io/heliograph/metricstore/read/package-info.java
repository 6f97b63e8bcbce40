/**
 * The read path: selects a tenant's series in blocks and generations, and reads their points.
 *
 * <p>Start at {@link io.heliograph.metricstore.read.SeriesScan}. Its {@link
 * io.heliograph.metricstore.read.ReadSession} has the sources of one read. Their {@link
 * io.heliograph.metricstore.read.SelectedRows} are merged into a {@link
 * io.heliograph.metricstore.read.Selection}, whose points {@code SeriesPointReader} reads.
 *
 * <p>A session is confined to one thread, and is forked for others.
 */
@NullMarked
package io.heliograph.metricstore.read;

import org.jspecify.annotations.NullMarked;

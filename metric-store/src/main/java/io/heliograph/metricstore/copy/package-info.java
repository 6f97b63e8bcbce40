/**
 * Series that one shard copies to another for the duration of a query.
 *
 * <p>Entry points: a {@link io.heliograph.metricstore.copy.SeriesCopyBatch} is their wire format,
 * and {@link io.heliograph.metricstore.copy.SeriesCopies} indexes the received batches so that a
 * read can use them like a block.
 */
@NullMarked
package io.heliograph.metricstore.copy;

import org.jspecify.annotations.NullMarked;

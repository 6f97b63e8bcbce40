/**
 * Reads of metrics on all shards, with the results of a single server.
 *
 * <p>Starting point: {@link io.heliograph.query.series.Metrics}. In each query, every series has
 * one owner, a shard that sees all its points, so the shards' results cover disjoint series. {@link
 * io.heliograph.query.series.SeriesOwners} names the owners, and {@link
 * io.heliograph.query.series.OwnedSeries} copies the points that an owner does not store itself.
 */
@NullMarked
package io.heliograph.query.series;

import org.jspecify.annotations.NullMarked;

/**
 * The interface between the query service and its features.
 *
 * <p>Start at {@link io.heliograph.query.feature.QueryFeature}. A feature declares its RPCs and its
 * shard methods, and reads through a {@link io.heliograph.query.feature.QueryContext}.
 */
@NullMarked
package io.heliograph.query.feature;

import org.jspecify.annotations.NullMarked;

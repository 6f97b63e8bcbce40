/**
 * The interface between the query service and its features.
 *
 * <p>Start at {@link io.heliograph.query.feature.QueryFeature}. A feature declares its RPCs and its
 * shard methods, and reads through a {@link io.heliograph.query.feature.QueryContext}. {@code
 * ArchitectureTest} lists the other classes that features in other modules may use.
 */
@NullMarked
package io.heliograph.query.feature;

import org.jspecify.annotations.NullMarked;

/**
 * Tracks which event times of a tenant have changed, so that cached query results can be validated.
 *
 * <p>Start at {@link io.heliograph.storage.change.ChangeTracker}. Stores report to it from their
 * writing threads, and queries read it. It is kept in memory only.
 */
@NullMarked
package io.heliograph.storage.change;

import org.jspecify.annotations.NullMarked;

/**
 * The {@link io.heliograph.base.warning.Warning warnings} of query results, from the stores to the
 * API. All types are immutable.
 */
@NullMarked
package io.heliograph.base.warning;

import org.jspecify.annotations.NullMarked;

/**
 * Translates the API's structured filters to storage filters.
 *
 * <p>Starting point: {@link io.heliograph.query.filter.FilterTranslator}. Immutable.
 */
@NullMarked
package io.heliograph.query.filter;

import org.jspecify.annotations.NullMarked;

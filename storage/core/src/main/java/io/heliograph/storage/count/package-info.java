/**
 * Counts the values that a field has in a page.
 *
 * <p>Starting point: {@link io.heliograph.storage.count.ValueCounter}. Facets, the catalogue of
 * spans and explanations all count with it, and TraceQL groups and compares spans by the same
 * {@link io.heliograph.storage.count.ValueCodes}. Each merges its per-page counts itself, because
 * each limits its memory differently.
 *
 * <p>Everything is confined to the thread that reads the page.
 */
@NullMarked
package io.heliograph.storage.count;

import org.jspecify.annotations.NullMarked;

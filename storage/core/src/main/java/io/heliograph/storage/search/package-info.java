/**
 * Scanning what a store holds: the pages that can match, in time order, local or evicted.
 *
 * <p>Starting points: {@link io.heliograph.storage.search.SearchSnapshot} is everything that a
 * query sees, {@link io.heliograph.storage.search.PageScan} walks it page by page. A search stays
 * on the thread that began it.
 */
@NullMarked
package io.heliograph.storage.search;

import org.jspecify.annotations.NullMarked;

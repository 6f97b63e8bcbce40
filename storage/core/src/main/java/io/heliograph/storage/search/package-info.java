/**
 * Scans a store's candidate pages, local or evicted, in time order.
 *
 * <p>Starting points: {@link io.heliograph.storage.search.SearchSnapshot} is everything that a
 * query sees, {@link io.heliograph.storage.search.PageScan} iterates over it page by page. A search
 * stays on the thread that began it.
 */
@NullMarked
package io.heliograph.storage.search;

import org.jspecify.annotations.NullMarked;

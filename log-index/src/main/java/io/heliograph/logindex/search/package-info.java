/**
 * Searches for records: scans candidate pages in time order, matches rows exactly on their columns,
 * and converts the best rows back to records.
 *
 * <p>Entry points: {@link io.heliograph.logindex.search.RecordQuery} defines a query, {@link
 * io.heliograph.logindex.search.RecordScan} iterates over its pages, and {@link
 * io.heliograph.logindex.search.RecordRanking} keeps the best records.
 *
 * <p>Readers are confined to the searching thread unless noted otherwise.
 */
@NullMarked
package io.heliograph.logindex.search;

import org.jspecify.annotations.NullMarked;

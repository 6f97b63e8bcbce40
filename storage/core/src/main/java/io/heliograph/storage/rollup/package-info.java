/**
 * Rollups: mergeable summaries of each partition's rows in time slices. A lane summarizes each page
 * that it writes, other pages are read in the background, and a query scans whatever they do not
 * cover. See docs/format/rollup.md.
 *
 * <p>A feature defines a {@link io.heliograph.storage.rollup.RollupKind} and reads it through
 * {@link io.heliograph.storage.rollup.Rollups}, which one background thread updates. Rollups that
 * depend on the rows of other partitions implement {@link
 * io.heliograph.storage.rollup.RollupUpdater} instead.
 */
@NullMarked
package io.heliograph.storage.rollup;

import org.jspecify.annotations.NullMarked;

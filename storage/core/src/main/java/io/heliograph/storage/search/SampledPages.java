package io.heliograph.storage.search;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.view.LiveSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The pages of a stored sample, and the pages of a snapshot that they replace. Immutable.
 *
 * @param uncovered the partitions that may have other pages
 * @param endOffsets returns, for a partition's directory, the offset below which pages are replaced
 * @param visibleRows present if scans must hide some rows. Returns a set that the caller owns
 * @param pagesOfTraces if present, returns the unmasked pages that have one of some trace IDs,
 *     given as index terms
 */
public record SampledPages(
    List<PartitionReader> uncovered,
    ToLongFunction<Path> endOffsets,
    List<? extends LiveSource> pages,
    Optional<Function<PageReader, RowSet>> visibleRows,
    Optional<Function<Candidates, Set<ScannedPage>>> pagesOfTraces) {}

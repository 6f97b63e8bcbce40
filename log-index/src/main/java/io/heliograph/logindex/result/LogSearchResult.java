package io.heliograph.logindex.result;

import io.heliograph.base.log.LogEnds;

/**
 * The result of a log search.
 *
 * @param batch the records in the requested order
 * @param nextCursor the cursor for the next page; empty if there is none
 * @param pinned the frames that were searched, which later pages search too
 * @param statistics completeness and cost
 */
public record LogSearchResult(
    LogBatch batch, String nextCursor, LogEnds pinned, ResultStatistics statistics) {}

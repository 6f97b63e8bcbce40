/**
 * Result types of the log index: records with their resources and scopes, counts, and search
 * statistics.
 *
 * <p>Entry points: {@link io.heliograph.logindex.result.LogBatch} holds records, and {@link
 * io.heliograph.logindex.result.ResultStatistics} reports whether a result is complete. All types
 * are immutable.
 */
@NullMarked
package io.heliograph.logindex.result;

import org.jspecify.annotations.NullMarked;

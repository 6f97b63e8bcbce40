/**
 * Reads the exceptions of spans and log records on all shards.
 *
 * <p>Start at {@link io.heliograph.analysis.errors.scan.ExceptionReads}. A <em>recording</em> is
 * one span event or log record with an exception. One exception often has several, on different
 * shards, so shards return recordings and the front server removes the duplicates. A shard reads
 * them from two rollups per store; see docs/format/summaries.md.
 *
 * <p>Everything public is thread-safe.
 */
@NullMarked
package io.heliograph.analysis.errors.scan;

import org.jspecify.annotations.NullMarked;

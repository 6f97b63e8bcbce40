/**
 * Reads of log records across shards.
 *
 * <p>Starting point: {@link io.heliograph.query.records.Logs}. Each of the other classes holds the
 * parts that run on a shard's index, as constants, and the code that calls and merges them.
 *
 * <p>An index calls its log partition 0. In record IDs, sort keys and cursors that leave this
 * package, the partition is the shard's number. Records with equal times are therefore ordered by
 * shard, then by arrival.
 */
@NullMarked
package io.heliograph.query.records;

import org.jspecify.annotations.NullMarked;

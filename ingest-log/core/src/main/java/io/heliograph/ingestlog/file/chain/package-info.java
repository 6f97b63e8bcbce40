/**
 * The state that the log's writer shares with its readers: the segments, their durable lengths, the
 * waiting readers and the most recent payloads.
 *
 * <p>Starting point: {@link io.heliograph.ingestlog.file.chain.SegmentChain}. The writer updates
 * this state after each fsync; any thread may read it.
 */
@NullMarked
package io.heliograph.ingestlog.file.chain;

import org.jspecify.annotations.NullMarked;

/**
 * The state that the log's writer shares with its readers: the segments, how far each is durable,
 * who waits for frames, and the latest payloads.
 *
 * <p>Starting point: {@link io.heliograph.ingestlog.file.chain.SegmentChain}. The writer publishes
 * here after each force; any thread reads.
 */
@NullMarked
package io.heliograph.ingestlog.file.chain;

import org.jspecify.annotations.NullMarked;

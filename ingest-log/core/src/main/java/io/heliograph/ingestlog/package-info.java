/**
 * The ingest log: the write-ahead log of all received data, and the agents that deliver it to the
 * stores.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.IngestLog} for appending, {@link
 * io.heliograph.ingestlog.LogConsumer} and {@link io.heliograph.ingestlog.ConsumerAgent} for
 * reading. This package defines the interfaces and does not depend on files. The file
 * implementation is in {@code io.heliograph.ingestlog.file}.
 *
 * <p>Many threads append; results are reported on the log's own thread. Each consumer is called on
 * the one thread of its agent.
 */
@NullMarked
package io.heliograph.ingestlog;

import org.jspecify.annotations.NullMarked;

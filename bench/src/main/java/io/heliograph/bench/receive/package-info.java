/**
 * Measures the receive path without any store: ports, validation, the ingest log's write and fsync,
 * and the acknowledgement.
 *
 * <p>{@link io.heliograph.bench.receive.ReceiveBench} measures a {@link
 * io.heliograph.bench.receive.ReceiveServer} process.
 */
@NullMarked
package io.heliograph.bench.receive;

import org.jspecify.annotations.NullMarked;

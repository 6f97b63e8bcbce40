/**
 * Log lines from Loki's clients, translated into OTLP logs before the ingest log.
 *
 * <p>Starting points: {@link io.heliograph.receiver.loki.LokiProtocol}, the endpoint, and {@link
 * io.heliograph.receiver.loki.StreamWriter}, which decides what a stream becomes in OTLP. {@code
 * docs/format/loki-mapping.md} describes the translation. It runs on the receiver's workers.
 */
@NullMarked
package io.heliograph.receiver.loki;

import org.jspecify.annotations.NullMarked;

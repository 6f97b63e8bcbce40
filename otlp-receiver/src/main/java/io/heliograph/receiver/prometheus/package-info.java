/**
 * Prometheus's remote write, 1.0 and 2.0, translated into OTLP metrics before the ingest log.
 *
 * <p>Starting points: {@link io.heliograph.receiver.prometheus.RemoteWriteProtocol}, the endpoint,
 * and {@link io.heliograph.receiver.prometheus.SeriesWriter}, which decides what a series becomes
 * in OTLP. The translation is lossless for PromQL: queries return names, labels and values as they
 * were sent. It runs on the receiver's workers.
 */
@NullMarked
package io.heliograph.receiver.prometheus;

import org.jspecify.annotations.NullMarked;

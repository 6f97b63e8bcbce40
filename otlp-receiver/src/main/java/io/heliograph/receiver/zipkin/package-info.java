/**
 * Spans from Zipkin's clients, translated into OTLP traces before the ingest log.
 *
 * <p>Starting points: {@link io.heliograph.receiver.zipkin.ZipkinProtocol}, the endpoints, and
 * {@link io.heliograph.receiver.zipkin.SpanWriter}, which decides what a span becomes in OTLP.
 * {@code docs/format/zipkin-mapping.md} describes the translation, which is reversible. It runs on
 * the receiver's workers.
 */
@NullMarked
package io.heliograph.receiver.zipkin;

import org.jspecify.annotations.NullMarked;

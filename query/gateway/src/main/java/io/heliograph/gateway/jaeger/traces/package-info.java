/**
 * The queries and response handling that Jaeger's APIs share.
 *
 * <p>Starting point: {@link io.heliograph.gateway.jaeger.traces.StoredTraces}. Request handlers
 * call it from blocking code on a virtual thread. {@link
 * io.heliograph.gateway.jaeger.traces.JaegerJson} and the gRPC services start the handlers and
 * stream their output with backpressure.
 *
 * <p>{@link io.heliograph.gateway.jaeger.traces.JaegerSpan} converts a span to the model of the
 * APIs that predate OTLP.
 *
 * <p>Traces are returned as they were sent. An incomplete trace has a warning that Jaeger shows. A
 * search that ended early is flagged in an HTTP header, and fails if it found nothing.
 */
@NullMarked
package io.heliograph.gateway.jaeger.traces;

import org.jspecify.annotations.NullMarked;

/**
 * The queries that Jaeger's APIs share, and their answers.
 *
 * <p>Starting point: {@link io.heliograph.gateway.jaeger.traces.StoredTraces}. A request is plain
 * code on a virtual thread that asks it; {@link io.heliograph.gateway.jaeger.traces.JaegerJson} and
 * the gRPC services start that code, and send what it writes as fast as the client takes it.
 *
 * <p>{@link io.heliograph.gateway.jaeger.traces.JaegerSpan} is a span in the model of the APIs that
 * are older than OTLP.
 *
 * <p>Traces are always as they were sent. One that could not be read whole says so in the warnings
 * that Jaeger shows. A search that ended early says so in a header over HTTP, and fails if it has
 * found nothing.
 */
@NullMarked
package io.heliograph.gateway.jaeger.traces;

import org.jspecify.annotations.NullMarked;

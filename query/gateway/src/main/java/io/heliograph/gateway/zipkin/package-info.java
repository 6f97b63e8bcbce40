/**
 * Zipkin's query API, as used by its UI and Grafana, over spans from any source.
 *
 * <p>Starting points: {@link io.heliograph.gateway.zipkin.ZipkinPaths} has the routes, and {@link
 * io.heliograph.gateway.zipkin.ResponseSpan} converts OTLP spans following
 * docs/format/zipkin-mapping.md. Handlers are blocking code on a virtual thread.
 */
@NullMarked
package io.heliograph.gateway.zipkin;

import org.jspecify.annotations.NullMarked;

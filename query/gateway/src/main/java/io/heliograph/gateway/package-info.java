/**
 * The query API over HTTP: as native JSON, and as the Prometheus, Loki, Tempo, Jaeger and Zipkin
 * APIs.
 *
 * <p>Starting point: {@link io.heliograph.gateway.Gateway}. Everything here is a client of the gRPC
 * API on an in-process channel. The query service handles tenancy, consistency, limits and errors,
 * and the gateway only translates them. The exception is readiness, which the server passes in.
 * Runs on Armeria's event loops and never blocks them.
 */
@NullMarked
package io.heliograph.gateway;

import org.jspecify.annotations.NullMarked;

/**
 * Loki's HTTP query API, as used by Grafana and other clients.
 *
 * <p>Starting point: {@link io.heliograph.gateway.loki.LokiPaths}. Route handlers make blocking
 * calls to the gRPC API on the request's own virtual thread.
 */
@NullMarked
package io.heliograph.gateway.loki;

import org.jspecify.annotations.NullMarked;

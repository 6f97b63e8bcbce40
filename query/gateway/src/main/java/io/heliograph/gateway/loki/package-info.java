/**
 * Loki's HTTP API for queries, as Grafana and other clients use it.
 *
 * <p>Starting point: {@link io.heliograph.gateway.loki.LokiPaths}. A path's handler is plain code
 * that makes calls of the gRPC API on the request's own virtual thread.
 */
@NullMarked
package io.heliograph.gateway.loki;

import org.jspecify.annotations.NullMarked;

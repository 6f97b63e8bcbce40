/**
 * Tempo's query API, as used by Grafana and other Tempo clients.
 *
 * <p>Starting point: {@link io.heliograph.gateway.tempo.TempoPaths}. HTTP and gRPC share their
 * handlers: {@link io.heliograph.gateway.tempo.TempoRequests} converts HTTP parameters to the
 * messages that {@link io.heliograph.gateway.tempo.StreamingQuerier} receives. Handlers are
 * blocking code on a virtual thread.
 *
 * <p>Incomplete results are flagged in their status field, or in the header {@code
 * x-heliograph-incomplete} if they have none.
 */
@NullMarked
package io.heliograph.gateway.tempo;

import org.jspecify.annotations.NullMarked;

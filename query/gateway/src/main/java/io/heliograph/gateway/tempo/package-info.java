/**
 * Tempo's API for queries, as Grafana and other clients of Tempo use it.
 *
 * <p>Starting point: {@link io.heliograph.gateway.tempo.TempoPaths}. A request has the same form
 * whether it came over HTTP or as gRPC: {@link io.heliograph.gateway.tempo.TempoRequests} reads
 * parameters as the messages that {@link io.heliograph.gateway.tempo.StreamingQuerier} is given. It
 * is answered by plain code on a virtual thread.
 *
 * <p>Answers that lack something because not everything was looked at say so: in their status, or
 * in the header {@code x-heliograph-incomplete} where they have none.
 */
@NullMarked
package io.heliograph.gateway.tempo;

import org.jspecify.annotations.NullMarked;

/**
 * The gRPC query API over traces, logs and metrics.
 *
 * <p>Start at {@link io.heliograph.query.QueryService}, which installs the services on a server.
 * Each signal has four layers: the reads of all shards ({@code spans}, {@code records}, {@code
 * series}), its query language, the result {@code cache}, and its gRPC service ({@code trace},
 * {@code log}, {@code metric}). All calls go through {@code call}. The module {@code
 * query/analysis} adds its services through {@code feature}, and {@code query/gateway} exposes all
 * calls as HTTP/JSON.
 */
@NullMarked
package io.heliograph.query;

import org.jspecify.annotations.NullMarked;

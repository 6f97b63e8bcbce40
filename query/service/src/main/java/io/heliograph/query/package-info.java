/**
 * The gRPC query API over traces, logs and metrics.
 *
 * <p>Start at {@link io.heliograph.query.QueryService}, which installs the services on a server.
 * {@code trace}, {@code log}, {@code metric}, {@code correlate} and {@code admin} each implement
 * one service of {@code proto/heliograph/v1}. All calls go through {@code call}. The {@code
 * gateway} module exposes the same calls as HTTP/JSON.
 */
@NullMarked
package io.heliograph.query;

import org.jspecify.annotations.NullMarked;

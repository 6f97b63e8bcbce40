/**
 * LogQL requests: queries, streams, tails, plans and deletions.
 *
 * <p>Starting point: {@link io.heliograph.query.logql.LogqlQueries}. This package runs on the
 * server that received the request, and reads all shards through {@link
 * io.heliograph.query.records.Logs}.
 */
@NullMarked
package io.heliograph.query.logql;

import org.jspecify.annotations.NullMarked;

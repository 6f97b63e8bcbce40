/**
 * The admin API: server status, the ingest feed, slow queries and deletions.
 *
 * <p>Starting points: {@link io.heliograph.query.admin.AdminApi} implements the service. The server
 * provides {@link io.heliograph.query.admin.IngestFeed} and {@link
 * io.heliograph.query.admin.ServerStatus}.
 */
@NullMarked
package io.heliograph.query.admin;

import org.jspecify.annotations.NullMarked;

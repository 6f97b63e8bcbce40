/**
 * Server-side document handling: writing changes through the ingest log, provisioning dashboards
 * from files, and encrypting secrets.
 *
 * <p>Starting points: {@link io.heliograph.server.document.LoggedDocuments}, {@link
 * io.heliograph.server.document.DashboardFiles}, {@link io.heliograph.server.document.Secrets}.
 */
@NullMarked
package io.heliograph.server.document;

import org.jspecify.annotations.NullMarked;

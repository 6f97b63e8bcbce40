/**
 * Documents as the server itself deals with them: changes go through the ingest log, dashboards
 * come from files, secrets are encrypted.
 *
 * <p>Starting points: {@link io.heliograph.server.document.LoggedDocuments}, {@link
 * io.heliograph.server.document.DashboardFiles}, {@link io.heliograph.server.document.Secrets}.
 */
@NullMarked
package io.heliograph.server.document;

import org.jspecify.annotations.NullMarked;

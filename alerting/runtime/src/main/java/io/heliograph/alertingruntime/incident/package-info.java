/**
 * Incidents: what the detection or a rule has found wrong, kept as documents.
 *
 * <p>Starting points: {@link io.heliograph.server.incident.Incidents} reads and changes them;
 * {@link io.heliograph.server.incident.IncidentBook} is where rules tell of theirs, and {@link
 * io.heliograph.server.incident.SharedRuleIncidents} among several servers.
 */
@NullMarked
package io.heliograph.server.incident;

import org.jspecify.annotations.NullMarked;

/**
 * Incidents: what the detection or a rule has found wrong, kept as documents.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.incident.Incidents} reads and changes
 * them; {@link io.heliograph.alertingruntime.incident.IncidentBook} is where rules tell of theirs,
 * and {@link io.heliograph.alertingruntime.incident.SharedRuleIncidents} among several servers.
 */
@NullMarked
package io.heliograph.alertingruntime.incident;

import org.jspecify.annotations.NullMarked;

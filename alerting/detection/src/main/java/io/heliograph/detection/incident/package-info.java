/**
 * Decides which symptoms form an incident, and when incidents merge and end.
 *
 * <p>Starting points: {@link io.heliograph.detection.incident.IncidentTracker}, and {@code
 * Membership} for the rule. They run on the detector's thread.
 */
@NullMarked
package io.heliograph.detection.incident;

import org.jspecify.annotations.NullMarked;

/**
 * Turns findings into incidents: their documents, summaries and notifications.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.incident.FoundIncidents}
 * stores them, {@link io.heliograph.alertingruntime.detection.incident.Telling} sends
 * notifications, and {@link io.heliograph.alertingruntime.detection.incident.Sharing} determines
 * which server of a cluster writes.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.incident;

import org.jspecify.annotations.NullMarked;

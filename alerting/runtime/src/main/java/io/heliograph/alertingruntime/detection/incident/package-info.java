/**
 * Turns findings into incidents: their documents, summaries and notifications.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.incident.IncidentWriter}
 * stores them, {@link io.heliograph.alertingruntime.detection.incident.IncidentNotifier} sends
 * notifications, and {@link io.heliograph.alertingruntime.detection.incident.ClusterRole}
 * determines which server of a cluster writes. {@link
 * io.heliograph.alertingruntime.detection.incident.StateIncidents} adds the incidents of lasting
 * states, on the thread {@code state-watch}.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.incident;

import org.jspecify.annotations.NullMarked;

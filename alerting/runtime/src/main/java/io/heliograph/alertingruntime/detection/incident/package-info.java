/**
 * Findings as incidents: their documents, their words, and the messages that tell people of them.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.incident.FoundIncidents} keeps
 * them, {@link io.heliograph.alertingruntime.detection.incident.Telling} tells of them; {@link
 * io.heliograph.alertingruntime.detection.incident.Sharing} says which of several servers writes.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.incident;

import org.jspecify.annotations.NullMarked;

/**
 * Findings as incidents: their documents, their words, and the messages that tell people of them.
 *
 * <p>Starting points: {@link io.heliograph.server.detection.incident.FoundIncidents} keeps them,
 * {@link io.heliograph.server.detection.incident.Telling} tells of them; {@link
 * io.heliograph.server.detection.incident.Sharing} says which of several servers writes.
 */
@NullMarked
package io.heliograph.server.detection.incident;

import org.jspecify.annotations.NullMarked;

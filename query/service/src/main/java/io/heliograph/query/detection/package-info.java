/**
 * Incidents, and what is usual.
 *
 * <p>Starting points: {@link io.heliograph.query.detection.DetectionApi} serves them; {@link
 * io.heliograph.query.detection.Detection} is what the server provides for it.
 */
@NullMarked
package io.heliograph.query.detection;

import org.jspecify.annotations.NullMarked;

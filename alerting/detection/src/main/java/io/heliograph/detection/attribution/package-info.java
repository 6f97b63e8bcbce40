/**
 * Follows a symptom through the recent counts of services and their calls, to the place where it
 * arises. It never alerts.
 *
 * <p>Starting point: {@link io.heliograph.detection.attribution.Attribution}. It runs on the
 * detector's thread.
 */
@NullMarked
package io.heliograph.detection.attribution;

import org.jspecify.annotations.NullMarked;

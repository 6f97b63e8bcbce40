/**
 * Scores one tenant's steps, each once and in order, and persists the detector's state.
 *
 * <p>Starting point: {@link io.heliograph.alertingruntime.detection.scoring.TenantDetection}. One
 * thread, {@code detection}, does all scoring.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.scoring;

import org.jspecify.annotations.NullMarked;

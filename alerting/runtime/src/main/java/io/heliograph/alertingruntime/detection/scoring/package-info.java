/**
 * Scoring one tenant's steps, each once and in order, and the file that keeps what its detector has
 * learned.
 *
 * <p>Starting point: {@link io.heliograph.alertingruntime.detection.scoring.TenantDetection}. One
 * thread, {@code detection}, scores.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.scoring;

import org.jspecify.annotations.NullMarked;

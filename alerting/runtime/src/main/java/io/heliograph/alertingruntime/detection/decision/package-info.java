/**
 * Decisions about a tenant's detection, as documents: the limits of services, and the chosen model.
 * They go through the log and count from a step on, so a replay scores the same.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.decision.Decisions} and {@link
 * io.heliograph.alertingruntime.detection.decision.ModelDocuments}. Thread-safe.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.decision;

import org.jspecify.annotations.NullMarked;

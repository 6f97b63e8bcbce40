/**
 * Decisions about a tenant's anomaly detection, stored as documents: the thresholds of services and
 * the chosen model. They are written through the ingest log and take effect at a given step, so a
 * replay gives the same scores.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.decision.Decisions} and {@link
 * io.heliograph.alertingruntime.detection.decision.ModelDocuments}. Thread-safe.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.decision;

import org.jspecify.annotations.NullMarked;

/**
 * Anomaly detection in the running server. Span metrics are passed step by step to one detector per
 * tenant. Its findings become incidents, which trigger notifications.
 *
 * <p>Starting point: {@link io.heliograph.alertingruntime.detection.ServerDetection}. The
 * subpackages, in data flow order, are {@code step}, {@code scoring}, {@code incident}, {@code
 * learning} and {@code decision}. This package contains model trials and the API implementation.
 * One thread, {@code detection}, does all scoring.
 */
@NullMarked
package io.heliograph.alertingruntime.detection;

import org.jspecify.annotations.NullMarked;

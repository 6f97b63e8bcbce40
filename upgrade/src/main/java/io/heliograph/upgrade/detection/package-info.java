/**
 * Converts the state of anomaly detection. Retraining would not do: the stored series may be too
 * short, and open anomalies would be reported again.
 *
 * <p>Starting point: {@link io.heliograph.upgrade.detection.StateFiles}. It runs on the thread of
 * the upgrade.
 */
@NullMarked
package io.heliograph.upgrade.detection;

import org.jspecify.annotations.NullMarked;

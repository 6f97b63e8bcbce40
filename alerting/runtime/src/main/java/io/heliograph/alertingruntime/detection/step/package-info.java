/**
 * The detector's input: steps of ten seconds, read from span metrics.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.step.StoredSteps} reads them,
 * {@link io.heliograph.alertingruntime.detection.step.EntryOperations} chooses the operations to
 * model. Readers are confined to one thread.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.step;

import org.jspecify.annotations.NullMarked;

/**
 * The detector's input: steps of ten seconds, read from the series that are counted from spans.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.step.StoredSteps} reads them,
 * {@link io.heliograph.alertingruntime.detection.step.EntryOperations} chooses the operations to
 * learn about. Readers are confined to one thread.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.step;

import org.jspecify.annotations.NullMarked;

/**
 * The detector's input: steps of ten seconds, read from the series that are counted from spans.
 *
 * <p>Starting points: {@link io.heliograph.server.detection.step.StoredSteps} reads them, {@link
 * io.heliograph.server.detection.step.EntryOperations} chooses the operations to learn about.
 * Readers are confined to one thread.
 */
@NullMarked
package io.heliograph.server.detection.step;

import org.jspecify.annotations.NullMarked;

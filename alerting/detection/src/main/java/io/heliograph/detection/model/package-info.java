/**
 * Learns the baseline traffic, errors and durations of one operation, and scores its latest steps.
 *
 * <p>Starting points: {@link io.heliograph.detection.model.OperationModel}; {@link
 * io.heliograph.detection.model.Expectation} for charts. Confined to one thread.
 */
@NullMarked
package io.heliograph.detection.model;

import org.jspecify.annotations.NullMarked;

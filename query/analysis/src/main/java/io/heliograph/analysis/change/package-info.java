/**
 * Finds the changes in a time range, for all telemetry or for a service, operation or resource.
 *
 * <p>Starting point: {@link io.heliograph.analysis.change.Changes}, which is thread-safe. {@code
 * OperationShift}, {@code PatternChanges} and {@code SeriesChanges} score the changes, using {@code
 * Confidence} or similar bounds so that random variation is not reported.
 */
@NullMarked
package io.heliograph.analysis.change;

import org.jspecify.annotations.NullMarked;

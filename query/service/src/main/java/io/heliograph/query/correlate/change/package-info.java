/**
 * The changes in a range of time: of everything, a service, an operation or a resource.
 *
 * <p>Starting point: {@link io.heliograph.query.correlate.change.Changes}, which is thread-safe.
 * Changes are judged in {@code OperationShift}, {@code PatternChanges} and {@code SeriesChanges},
 * each with {@code Confidence} or the like, so that random variation is not reported.
 */
@NullMarked
package io.heliograph.query.correlate.change;

import org.jspecify.annotations.NullMarked;

/**
 * Functions of the samples in a range, such as {@code rate}.
 *
 * <p>Entry point: {@link io.heliograph.promql.range.RangeEvaluation}, which applies a {@code
 * RangeKernel} to common series and moves a {@code Window} over the others. Different series may be
 * evaluated on different threads.
 */
@NullMarked
package io.heliograph.promql.range;

import org.jspecify.annotations.NullMarked;

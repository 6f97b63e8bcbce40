/**
 * Functions of the samples in a range, such as {@code rate}.
 *
 * <p>Starting point: {@link io.heliograph.promql.range.RangeEvaluation}, which applies a {@code
 * RangeKernel} to the usual series and moves a {@code Window} over the others. Series may be
 * evaluated on several threads, each on one.
 */
@NullMarked
package io.heliograph.promql.range;

import org.jspecify.annotations.NullMarked;

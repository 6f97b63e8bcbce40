/**
 * Functions of the samples in a range, such as {@code rate}.
 *
 * <p>Starting point: {@link io.heliograph.promql.range.RangeEvaluation}, which moves a {@code
 * Window} over each series. Series may be evaluated on several threads, each on one.
 */
@NullMarked
package io.heliograph.promql.range;

import org.jspecify.annotations.NullMarked;

/**
 * The question and the answer of an evaluation, and the values that its parts hand each other.
 *
 * <p>Starting points: {@link io.heliograph.promql.evaluation.Query}, {@link
 * io.heliograph.promql.evaluation.Answer}, {@link io.heliograph.promql.evaluation.SeriesValues}.
 * The package {@code engine} evaluates; the {@code QueryContext} is shared by its threads.
 */
@NullMarked
package io.heliograph.promql.evaluation;

import org.jspecify.annotations.NullMarked;

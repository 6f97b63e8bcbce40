/**
 * Evaluates expressions: one walk through the tree for all steps of a query, series by series.
 *
 * <p>Starting point: {@link io.heliograph.promql.engine.QueryEvaluation}. Within, {@code Evaluator}
 * walks the tree; an expression gives its series to a sink one after the other, each with its
 * values at all steps. An evaluation is confined to one thread.
 */
@NullMarked
package io.heliograph.promql.engine;

import org.jspecify.annotations.NullMarked;

/**
 * The PromQL engine: evaluates all steps of a query in one tree traversal, series by series.
 *
 * <p>Entry point: {@link io.heliograph.promql.engine.QueryEvaluation}. Internally, {@code
 * Evaluator} traverses the tree, and each expression streams its series to a sink, each with its
 * values at all steps. An evaluation is confined to one thread.
 */
@NullMarked
package io.heliograph.promql.engine;

import org.jspecify.annotations.NullMarked;

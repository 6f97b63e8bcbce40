/**
 * Evaluates spanset queries on tables of spans.
 *
 * <p>Entry points: {@link io.heliograph.traceql.evaluation.SpansetQuery}, in which each {@code
 * SpansetStage} selects spans from all traces of a table at once, and {@link
 * io.heliograph.traceql.evaluation.PartialQuery} for autocompletion. Compiled queries are
 * immutable; their results are confined to the evaluating thread.
 */
@NullMarked
package io.heliograph.traceql.evaluation;

import org.jspecify.annotations.NullMarked;

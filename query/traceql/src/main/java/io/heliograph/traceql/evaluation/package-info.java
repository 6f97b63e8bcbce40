/**
 * Finds sets of spans in tables.
 *
 * <p>Starting points: {@link io.heliograph.traceql.evaluation.SpansetQuery}, whose {@code Stage}s
 * choose among the spans of all traces of a table at once; {@link
 * io.heliograph.traceql.evaluation.UnfinishedQuery} for autocompletion. Compiled queries are
 * immutable; their results are confined to the thread that evaluates.
 */
@NullMarked
package io.heliograph.traceql.evaluation;

import org.jspecify.annotations.NullMarked;

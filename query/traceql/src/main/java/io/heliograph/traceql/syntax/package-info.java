/**
 * TraceQL as text and as a tree: the language of Grafana Tempo 3.1.
 *
 * <p>Starting points: {@link io.heliograph.traceql.syntax.Parser} reads a query, {@link
 * io.heliograph.traceql.syntax.Query} is what it becomes, {@link
 * io.heliograph.traceql.syntax.Printer} writes it again. A query chooses spans, in sets ({@link
 * io.heliograph.traceql.syntax.SpansetExpr}), or makes series of them ({@link
 * io.heliograph.traceql.syntax.MetricExpr}); an expression on a single span is a {@link
 * io.heliograph.traceql.syntax.FieldExpr}.
 *
 * <p>Trees are immutable; everything else is confined to the thread that parses or prints.
 */
@NullMarked
package io.heliograph.traceql.syntax;

import org.jspecify.annotations.NullMarked;

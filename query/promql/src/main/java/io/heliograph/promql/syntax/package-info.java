/**
 * PromQL as text and as a tree: the language of Prometheus 3.14 with its experimental parts.
 *
 * <p>Starting points: {@link io.heliograph.promql.syntax.Parser} reads an expression, {@link
 * io.heliograph.promql.syntax.Expr} is what it becomes, {@link io.heliograph.promql.syntax.Printer}
 * writes it again. Trees are immutable; everything else is confined to the thread that parses or
 * prints.
 */
@NullMarked
package io.heliograph.promql.syntax;

import org.jspecify.annotations.NullMarked;

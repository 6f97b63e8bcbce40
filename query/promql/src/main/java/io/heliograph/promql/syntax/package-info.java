/**
 * The PromQL parser, syntax tree and printer, for the language of Prometheus 3.14 with its
 * experimental features.
 *
 * <p>Entry points: {@link io.heliograph.promql.syntax.Parser} parses a query into an {@link
 * io.heliograph.promql.syntax.Expr}, and {@link io.heliograph.promql.syntax.Printer} formats it.
 * Trees are immutable; everything else is confined to the thread that parses or prints.
 */
@NullMarked
package io.heliograph.promql.syntax;

import org.jspecify.annotations.NullMarked;

package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;

/** An expression outside of braces. Immutable. */
public sealed interface Expr permits SpansetExpr, ScalarExpr, MetricExpr {

  /** The expression's location in the query. */
  SourceRange location();
}

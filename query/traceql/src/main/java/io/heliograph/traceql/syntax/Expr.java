package io.heliograph.traceql.syntax;

import io.heliograph.syntax.Place;

/** An expression outside of braces. Immutable. */
public sealed interface Expr permits SpansetExpr, ScalarExpr, MetricExpr {

  /** Where it is in the query. */
  Place place();
}

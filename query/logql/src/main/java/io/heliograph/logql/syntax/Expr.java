package io.heliograph.logql.syntax;

/** A LogQL query: a log query or a metric query. Immutable. */
public sealed interface Expr permits LogQuery, MetricExpr {}

package io.heliograph.logql.syntax;

/** A query: for the lines of logs, or for numbers made of them. Immutable. */
public sealed interface Expr permits LogQuery, MetricExpr {}

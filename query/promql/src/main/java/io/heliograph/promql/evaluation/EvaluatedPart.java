package io.heliograph.promql.evaluation;

/**
 * The profile of a subexpression that returned series.
 *
 * @param depth its nesting depth
 * @param expression its PromQL text
 * @param series the number of series that it returned
 * @param nanos its self time, excluding its subexpressions and the consumers of its series
 */
public record EvaluatedPart(int depth, String expression, long series, long nanos) {}

package io.heliograph.promql.evaluation;

/**
 * A part of a query that gave series, and what it took.
 *
 * @param depth of how many others it is a part
 * @param expression its text
 * @param series that it gave
 * @param nanos that it took, without the time of its parts and of the consumers of its series
 */
public record EvaluatedPart(int depth, String expression, long series, long nanos) {}

package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.syntax.FieldValue;

/**
 * A grouping value or an aggregate of a set of spans. Immutable.
 *
 * @param name the name as written in the query, such as {@code resource.service.name} or {@code
 *     count()}
 */
public record Label(String name, FieldValue value) {}

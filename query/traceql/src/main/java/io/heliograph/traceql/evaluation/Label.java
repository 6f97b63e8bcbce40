package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.syntax.FieldValue;

/**
 * Something that spans have in common, or that was found out about them. Immutable.
 *
 * @param name as the query has it, such as {@code resource.service.name} or {@code count()}
 */
public record Label(String name, FieldValue value) {}

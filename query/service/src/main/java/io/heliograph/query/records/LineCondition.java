package io.heliograph.query.records;

import io.heliograph.logql.syntax.LogQuery;
import java.time.Instant;

/**
 * Selects the records whose lines a LogQL query keeps.
 *
 * @param query without {@code distinct}
 * @param now the current time for templates
 */
public record LineCondition(LogQuery query, Instant now) {}

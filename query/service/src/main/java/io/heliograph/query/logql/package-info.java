/**
 * LogQL over the log index.
 *
 * <p>Starting point: {@link io.heliograph.query.logql.LogqlQueries}. {@code StoredLines} shows the
 * language the index's records as lines with labels, {@code RecordLabels} says which labels those
 * are, {@code LineFilters} lets the index leave out what can't match.
 */
@NullMarked
package io.heliograph.query.logql;

import org.jspecify.annotations.NullMarked;

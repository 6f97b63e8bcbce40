/**
 * LogQL over the log index.
 *
 * <p>Starting point: {@link io.heliograph.query.logql.LogqlQueries}. {@code StoredLines} presents
 * the index's records as lines with labels. {@code LineFilters} lets the index exclude pages, and
 * {@code RecordLinePage} presents the others as columns. {@code RecordLabels} defines the labels of
 * a record; {@code LabelColumns} computes the same values for a whole page.
 */
@NullMarked
package io.heliograph.query.logql;

import org.jspecify.annotations.NullMarked;

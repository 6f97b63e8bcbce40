/**
 * The log records of one index as LogQL lines.
 *
 * <p>Starting point: {@link io.heliograph.query.records.line.StoredLines} presents the records as
 * lines with labels. {@code LineFilters} lets the index exclude pages, and {@code RecordLinePage}
 * presents the others as columns. {@code RecordLabels} defines the labels of a record; {@code
 * LabelColumns} computes the same values for a whole page.
 */
@NullMarked
package io.heliograph.query.records.line;

import org.jspecify.annotations.NullMarked;

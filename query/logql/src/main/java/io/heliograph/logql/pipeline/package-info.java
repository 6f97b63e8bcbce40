/**
 * Plans and runs the stages of a query.
 *
 * <p>{@code StagePlan} divides the stages. {@code ColumnFilters} applies the selector and the
 * filters on stored data to the columns of a page. A {@link io.heliograph.logql.pipeline.Pipeline}
 * runs the rest: once per group of {@code LabelGroups}, or once per row if a stage reads the line.
 * Each stage is an {@code Action} on the {@code CurrentLine}, whose text and parsed labels stay
 * UTF-8 until a string is needed.
 *
 * <p>Entry points: {@link io.heliograph.logql.pipeline.LineSearch} executes a log query, with a
 * {@link io.heliograph.logql.pipeline.LineSelector} per worker; {@link
 * io.heliograph.logql.pipeline.PagePipeline} feeds metric queries; {@link
 * io.heliograph.logql.pipeline.LogSource} is the interface to the store.
 *
 * <p>Pipelines are confined to one thread at a time.
 */
@NullMarked
package io.heliograph.logql.pipeline;

import org.jspecify.annotations.NullMarked;

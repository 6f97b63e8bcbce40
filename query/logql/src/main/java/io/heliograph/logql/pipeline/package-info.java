/**
 * Runs what stands behind a selector over the lines of a log, one after the other.
 *
 * <p>Starting points: {@link io.heliograph.logql.pipeline.LineSearch} answers a query for lines,
 * {@link io.heliograph.logql.pipeline.LogSource} is where it gets them from, {@link
 * io.heliograph.logql.pipeline.Pipeline} is what it does with each. Within, each stage is an {@code
 * Action} on the {@code CurrentLine}, whose text stays UTF-8 and whose labels become strings when
 * somebody asks for them.
 *
 * <p>A pipeline is confined to one thread.
 */
@NullMarked
package io.heliograph.logql.pipeline;

import org.jspecify.annotations.NullMarked;

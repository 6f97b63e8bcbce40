/**
 * The context of a trace store read, and readers that return one trace as OTLP, a tree or a
 * skeleton.
 *
 * <p>Entry points: {@link io.heliograph.tracestore.read.TraceReads} holds the snapshot, budget and
 * warnings of a read. {@link io.heliograph.tracestore.read.TraceReader} and {@link
 * io.heliograph.tracestore.read.TreeReader} assemble a trace from its fragments, both live and in
 * pages.
 *
 * <p>A read is confined to the calling thread.
 */
@NullMarked
package io.heliograph.tracestore.read;

import org.jspecify.annotations.NullMarked;

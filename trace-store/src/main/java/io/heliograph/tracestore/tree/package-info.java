/**
 * Turns the unordered and possibly incomplete spans of a trace into a tree, rows in display order,
 * and the skeleton for drawing a waterfall.
 *
 * <p>Entry points: {@link io.heliograph.tracestore.tree.SpanTable} holds the spans, {@link
 * io.heliograph.tracestore.tree.SpanParents} resolves their parents, {@link
 * io.heliograph.tracestore.tree.TraceTree} orders them, and {@link
 * io.heliograph.tracestore.tree.TraceSkeleton} writes the format of docs/format/trace-skeleton.md.
 * No code here is recursive, because a trace's depth may equal its span count.
 *
 * <p>All objects are confined to the reading thread.
 */
@NullMarked
package io.heliograph.tracestore.tree;

import org.jspecify.annotations.NullMarked;

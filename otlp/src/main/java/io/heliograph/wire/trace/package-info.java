/**
 * Reads OTLP traces in place: {@link io.heliograph.wire.trace.TraceWalker} calls a visitor with
 * reused views.
 *
 * <p>Start at {@link io.heliograph.wire.trace.TraceWalker} and {@link
 * io.heliograph.wire.trace.SpanView}. The rules of {@link io.heliograph.wire} apply: views are
 * confined to the reading thread, and are valid until the visitor's method returns.
 */
@NullMarked
package io.heliograph.wire.trace;

import org.jspecify.annotations.NullMarked;

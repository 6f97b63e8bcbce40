/**
 * A simple reference implementation of TraceQL, for testing the real one.
 *
 * <p>Starting points: {@link io.heliograph.traceql.reference.ReferenceSpan} is a span, {@link
 * io.heliograph.traceql.reference.ReferenceSpansets} finds sets of them, {@link
 * io.heliograph.traceql.reference.ReferenceSeries} makes series of them.
 */
@NullMarked
package io.heliograph.traceql.reference;

import org.jspecify.annotations.NullMarked;

/**
 * Analyses of a trace's tree: its critical path, how it differs from other traces, and which of its
 * spans took unusually long.
 *
 * <p>Starting points: {@link io.heliograph.query.trace.analysis.TraceAnalysis} and {@link
 * io.heliograph.query.trace.analysis.TraceComparison} answer the calls, {@link
 * io.heliograph.query.trace.analysis.CriticalPath} has the rules of the critical path.
 */
@NullMarked
package io.heliograph.query.trace.analysis;

import org.jspecify.annotations.NullMarked;

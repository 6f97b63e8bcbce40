/**
 * Scores root-cause analysis on faults that were injected into running systems, and measures its
 * time on millions of spans.
 *
 * <p>Starting point: {@link io.heliograph.bench.cause.RootCauseBench}, confined to one thread.
 */
@NullMarked
package io.heliograph.bench.cause;

import org.jspecify.annotations.NullMarked;

/**
 * Measures the grouping accuracy of log patterns on loghub's labelled samples.
 *
 * <p>Start with {@link io.heliograph.bench.pattern.PatternBench}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.pattern;

import org.jspecify.annotations.NullMarked;

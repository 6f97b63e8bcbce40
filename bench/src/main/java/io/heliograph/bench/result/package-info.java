/**
 * Benchmark results: figures with units and targets, and the machine and commit that produced them.
 *
 * <p>Start with {@link io.heliograph.bench.result.Result} and {@link
 * io.heliograph.bench.result.ResultFiles}, which writes Markdown and JSON. {@link
 * io.heliograph.bench.result.ReadmeTable} derives the README's table from them. Values are
 * immutable.
 */
@NullMarked
package io.heliograph.bench.result;

import org.jspecify.annotations.NullMarked;

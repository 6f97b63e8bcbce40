/**
 * Benchmark input: OTLP export requests in memory-mapped files.
 *
 * <p>{@link io.heliograph.bench.data.Otlpload} generates requests, {@link
 * io.heliograph.bench.data.DataSet} is a directory of them, and {@link
 * io.heliograph.bench.data.RequestFile} is one signal's file. Files may be read concurrently.
 */
@NullMarked
package io.heliograph.bench.data;

import org.jspecify.annotations.NullMarked;

/**
 * Benchmark input: OTLP export requests, generated from a seed or by otlpload, in memory-mapped
 * files.
 *
 * <p>{@link io.heliograph.bench.data.TelemetryGenerator} generates requests, {@link
 * io.heliograph.bench.data.DataSet} is a directory of them, and {@link
 * io.heliograph.bench.data.RequestFile} is one signal's file. Generators are confined to one
 * thread; files may be read concurrently.
 */
@NullMarked
package io.heliograph.bench.data;

import org.jspecify.annotations.NullMarked;

/**
 * Measures the whole server under load and compares it with peers: CPU, memory and disk per item,
 * freshness, and read latency.
 *
 * <p>Start with {@link io.heliograph.bench.ingest.IngestBench}. {@link
 * io.heliograph.bench.ingest.WarmCostBench} measures small requests in warm servers. Confined to
 * one thread.
 */
@NullMarked
package io.heliograph.bench.ingest;

import org.jspecify.annotations.NullMarked;

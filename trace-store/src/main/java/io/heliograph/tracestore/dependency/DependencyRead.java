package io.heliograph.tracestore.dependency;

import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.tracestore.read.TraceReads;

/**
 * One shard's part of an analysis. Immutable.
 *
 * @param <R> the partial result
 */
public sealed interface DependencyRead<R> permits StatementScan, MessageScan, SpanLookup {

  /**
   * @param rollups has the snapshot of {@code reads}
   */
  R read(TraceReads reads, RollupReader rollups, StoredCalls stored);
}

package io.heliograph.traceql.metrics;

import io.heliograph.traceql.evaluation.SpanSelection;

/** A compiled function that computes series from spans. Immutable. */
sealed interface SpanFunction extends Collector.Factory permits Comparison, OverTimeFunction {
  /** The function's input. */
  SpanSelection spans();

  /** Creates a collector whose series are estimates. */
  Collector make(MemoryTracker memory, SampledRows sample);
}

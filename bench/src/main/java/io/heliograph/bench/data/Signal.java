package io.heliograph.bench.data;

/** The signals that the benchmarks generate and send as OTLP. */
public enum Signal {
  TRACES,
  LOGS,
  METRICS
}

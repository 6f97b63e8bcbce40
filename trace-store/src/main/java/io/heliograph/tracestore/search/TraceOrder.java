package io.heliograph.tracestore.search;

/** The sort order of found traces. Ties are broken by trace ID. */
public enum TraceOrder {
  /** Orders by the trace's start, latest first. */
  NEWEST,
  /** Orders by the trace's duration, longest first. */
  DURATION
}

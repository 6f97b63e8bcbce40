package io.heliograph.demo.fleet.otlp;

/** Where an SDK records exceptions. */
public enum ExceptionSignal {
  SPAN_EVENTS,
  LOG_RECORDS
}

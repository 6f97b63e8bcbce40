package io.heliograph.cli.option;

/** How an answer is printed. */
public enum Format {
  /** For people. */
  TABLE,
  /** For machines: the API's messages, a line each. */
  JSON,
  /** Telemetry as it was sent: OTLP JSON, which an OTLP receiver takes. */
  OTLP
}

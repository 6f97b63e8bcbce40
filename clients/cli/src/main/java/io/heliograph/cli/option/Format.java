package io.heliograph.cli.option;

/** The output format. */
public enum Format {
  /** Human-readable text. */
  TABLE,
  /** The API's messages as JSON, one per line. */
  JSON,
  /** The original telemetry as OTLP JSON, which an OTLP receiver accepts. */
  OTLP
}

package io.heliograph.receiver.prometheus;

/** The Prometheus metric types, in the order of their numbers in remote write. */
enum PrometheusType {
  UNKNOWN("unknown"),
  COUNTER("counter"),
  GAUGE("gauge"),
  HISTOGRAM("histogram"),
  GAUGE_HISTOGRAM("gaugehistogram"),
  SUMMARY("summary"),
  INFO("info"),
  STATE_SET("stateset");

  private static final PrometheusType[] BY_NUMBER = values();

  private final String text;

  PrometheusType(String text) {
    this.text = text;
  }

  /** The type with a number; {@link #UNKNOWN} if the number is not recognized. */
  static PrometheusType of(long number) {
    return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[(int) number] : UNKNOWN;
  }

  /** The type's name in Prometheus. */
  String text() {
    return text;
  }
}

package io.heliograph.receiver.prometheus;

/**
 * A metric's metadata, as sent.
 *
 * @param help the description; may be empty
 * @param unit the unit in words, such as seconds; may be empty
 */
record MetricMetadata(PrometheusType type, String help, String unit) {

  static final MetricMetadata UNKNOWN = new MetricMetadata(PrometheusType.UNKNOWN, "", "");
}

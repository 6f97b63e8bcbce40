package io.heliograph.wire.metric;

/**
 * Keys and values in the metadata of metrics that came from Prometheus.
 *
 * <p>A metric with the key {@link #SERIES} already has Prometheus names: its name and its points'
 * attribute keys appear unchanged in PromQL.
 */
public final class PrometheusMetadata {

  /** The key for the Prometheus type, such as counter or unknown. Defined by OpenTelemetry. */
  public static final String TYPE = "prometheus.type";

  /** Key that says what the points are: {@link #SAMPLES} or {@link #EXEMPLARS}. */
  public static final String SERIES = "prometheus.series";

  /** The points are samples; one without a recorded value is a staleness marker. */
  public static final String SAMPLES = "samples";

  /** The points have no value: each only carries an exemplar, which came without its sample. */
  public static final String EXEMPLARS = "exemplars";

  private PrometheusMetadata() {}
}

package io.heliograph.wire.metric;

/** The instrumentation scope of the metrics that the server derives from spans. */
public final class SpanMetricsScope {

  /** Stored in the identity of their series, so it must not change. */
  public static final String NAME = "heliograph.spanmetrics";

  private SpanMetricsScope() {}

  /**
   * The attribute with the namespace of the label {@code service}, {@code client} or {@code
   * server}.
   */
  public static String namespaceKey(String label) {
    return label.equals("service") ? "service.namespace" : label + ".service.namespace";
  }
}

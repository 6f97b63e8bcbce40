package io.heliograph.wire.metric;

import io.heliograph.wire.OriginVisitor;

/**
 * Visits a metric request: each resource, each of its scopes, each of their metrics, and each data
 * point, through the method for its type.
 */
public interface MetricVisitor extends OriginVisitor {

  /** Starts a metric of the resource and scope visited last. */
  void metric(MetricView metric);

  /** A point of the gauge or sum visited last. */
  void numberPoint(NumberPointView point);

  /** A point of the histogram visited last. */
  void histogramPoint(HistogramPointView point);

  /** A point of the exponential histogram visited last. */
  void exponentialHistogramPoint(ExponentialHistogramPointView point);

  /** A point of the summary visited last. */
  void summaryPoint(SummaryPointView point);
}

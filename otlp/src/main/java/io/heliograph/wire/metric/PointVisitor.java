package io.heliograph.wire.metric;

import io.heliograph.wire.OriginVisitor;

/** Visits a metric request like {@link MetricVisitor}, but receives the points undecoded. */
public interface PointVisitor extends OriginVisitor {

  /** A metric begins. */
  void metric(MetricView metric);

  /** Visits a point of the current metric, in {@code array[offset, offset + length)}. */
  void point(byte[] array, int offset, int length);
}

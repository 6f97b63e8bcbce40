package io.heliograph.wire.validation;

import io.heliograph.wire.RequestVisitor;
import io.heliograph.wire.metric.MetricView;
import io.heliograph.wire.metric.PointVisitor;

/** A visitor that ignores all items, for when they are only counted. */
enum NoOpVisitor implements RequestVisitor, PointVisitor {
  INSTANCE;

  @Override
  public void item(byte[] array, int offset, int length) {}

  @Override
  public void metric(MetricView metric) {}

  @Override
  public void point(byte[] array, int offset, int length) {}
}

package io.heliograph.wire.validation;

import io.heliograph.wire.metric.MetricType;
import io.heliograph.wire.metric.MetricView;
import io.heliograph.wire.metric.PointVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Counts the valid points of a metric request and passes them on.
 *
 * <p>Confined to one thread.
 */
final class PointValidation extends OriginValidation implements PointVisitor {
  private final MetricCheck metricCheck = new MetricCheck();
  private final PointCheck pointCheck = new PointCheck();
  private final FirstError metricFault = new FirstError();
  private MetricType type = MetricType.NONE;
  private PointVisitor valid = NoOpVisitor.INSTANCE;

  /** Unchecked and not yet visited, like its resource and scope. */
  private @Nullable MetricView pendingMetric;

  PointValidation(Validation result) {
    super(result);
  }

  void start(PointVisitor valid) {
    this.valid = valid;
    start(valid, "metric");
  }

  @Override
  public void metric(MetricView metric) {
    if (isKnownValid) {
      pendingMetric = metric;
      return;
    }
    location.nextItem();
    type = metric.type();
    metricFault.copy(metricCheck.check(metric, resourceCheck.scopeFault()));
    Rejection reason = metricFault.reason();
    if (reason == null) {
      valid.metric(metric);
    } else if (type == MetricType.NONE) {
      location.field(metricFault.field());
      result.reject(reason, location);
    }
  }

  @Override
  public void point(byte[] array, int offset, int length) {
    if (isKnownValid) {
      showWaiting();
      if (pendingMetric != null) {
        valid.metric(pendingMetric);
        pendingMetric = null;
      }
      result.accept(0);
      valid.point(array, offset, length);
      return;
    }
    location.nextPoint();
    // Check even inside an invalid metric, because malformed bytes anywhere fail the request.
    FirstError fault = pointCheck.check(type, array, offset, length);
    if (count(metricFault, fault, pointCheck.lostIds())) {
      result.point(pointCheck.timeUnixNanos());
      valid.point(array, offset, length);
    }
  }
}

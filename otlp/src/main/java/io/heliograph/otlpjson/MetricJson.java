package io.heliograph.otlpjson;

import io.heliograph.wire.metric.ExponentialHistogramPointView;
import io.heliograph.wire.metric.HistogramPointView;
import io.heliograph.wire.metric.MetricType;
import io.heliograph.wire.metric.MetricView;
import io.heliograph.wire.metric.MetricVisitor;
import io.heliograph.wire.metric.NumberPointView;
import io.heliograph.wire.metric.SummaryPointView;

/**
 * The JSON of metrics.
 *
 * <p>Confined to one thread.
 */
final class MetricJson extends RequestJson implements MetricVisitor {
  private final PointJson points;
  private boolean inMetric;
  private boolean inData;
  private boolean inPoints;

  MetricJson(JsonOutput text) {
    super(text, "resourceMetrics", "scopeMetrics", "metrics");
    points = new PointJson(text, common);
  }

  @Override
  public void metric(MetricView metric) {
    item();
    text.beginObject();
    inMetric = true;
    common.string("name", metric.name());
    common.string("description", metric.description());
    common.string("unit", metric.unit());
    common.attributes("metadata", metric.metadata());
    if (metric.type() != MetricType.NONE) {
      text.name(dataName(metric.type())).beginObject();
      inData = true;
      common.number("aggregationTemporality", metric.temporality());
      if (metric.isMonotonic()) {
        text.name("isMonotonic").bool(true);
      }
    }
  }

  private static String dataName(MetricType type) {
    return switch (type) {
      case GAUGE -> "gauge";
      case SUM -> "sum";
      case HISTOGRAM -> "histogram";
      case EXPONENTIAL_HISTOGRAM -> "exponentialHistogram";
      case SUMMARY -> "summary";
      case NONE -> throw new IllegalArgumentException("metric without data");
    };
  }

  @Override
  void forgetItem() {
    inMetric = false;
    inData = false;
    inPoints = false;
  }

  @Override
  void endItem() {
    if (inPoints) {
      text.endArray();
      inPoints = false;
    }
    if (inData) {
      text.endObject();
      inData = false;
    }
    if (inMetric) {
      text.endObject();
      inMetric = false;
    }
  }

  private void beginPoint() {
    if (!inPoints) {
      text.name("dataPoints").beginArray();
      inPoints = true;
    }
  }

  @Override
  public void numberPoint(NumberPointView point) {
    beginPoint();
    points.number(point);
  }

  @Override
  public void histogramPoint(HistogramPointView point) {
    beginPoint();
    points.histogram(point);
  }

  @Override
  public void exponentialHistogramPoint(ExponentialHistogramPointView point) {
    beginPoint();
    points.exponentialHistogram(point);
  }

  @Override
  public void summaryPoint(SummaryPointView point) {
    beginPoint();
    points.summary(point);
  }
}

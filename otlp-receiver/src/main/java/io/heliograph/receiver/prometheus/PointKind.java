package io.heliograph.receiver.prometheus;

import io.heliograph.wire.OtlpTag;

/** The kind of OTLP points that a series becomes. */
enum PointKind {
  GAUGE(OtlpTag.Metric.GAUGE, OtlpTag.NumberPoint.ATTRIBUTES, OtlpTag.NumberPoint.FLAGS),
  /** A non-monotonic sum. */
  SUM(OtlpTag.Metric.SUM, OtlpTag.NumberPoint.ATTRIBUTES, OtlpTag.NumberPoint.FLAGS),
  /** A monotonic sum. */
  COUNTER(OtlpTag.Metric.SUM, OtlpTag.NumberPoint.ATTRIBUTES, OtlpTag.NumberPoint.FLAGS),
  HISTOGRAM(
      OtlpTag.Metric.HISTOGRAM, OtlpTag.HistogramPoint.ATTRIBUTES, OtlpTag.HistogramPoint.FLAGS),
  EXPONENTIAL_HISTOGRAM(
      OtlpTag.Metric.EXPONENTIAL_HISTOGRAM,
      OtlpTag.ExponentialHistogramPoint.ATTRIBUTES,
      OtlpTag.ExponentialHistogramPoint.FLAGS),
  /** Only exemplars, which remote write sends separately from their samples. */
  EXEMPLARS(OtlpTag.Metric.GAUGE, OtlpTag.NumberPoint.ATTRIBUTES, OtlpTag.NumberPoint.FLAGS);

  private final int dataTag;
  private final int attributesTag;
  private final int flagsTag;

  PointKind(int dataTag, int attributesTag, int flagsTag) {
    this.dataTag = dataTag;
    this.attributesTag = attributesTag;
    this.flagsTag = flagsTag;
  }

  /** The field of Metric that holds the points. */
  int dataTag() {
    return dataTag;
  }

  int attributesTag() {
    return attributesTag;
  }

  int flagsTag() {
    return flagsTag;
  }

  boolean hasTemporality() {
    return dataTag != OtlpTag.Metric.GAUGE;
  }
}

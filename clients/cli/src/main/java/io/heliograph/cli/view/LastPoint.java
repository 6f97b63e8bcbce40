package io.heliograph.cli.view;

import io.heliograph.cli.text.Formats;
import io.heliograph.wire.metric.HistogramFlags;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.util.List;
import java.util.function.BiFunction;

/** The newest data point of a series, formatted for a table. */
record LastPoint(List<KeyValue> attributes, int pointCount, String value, long timeUnixNanos) {

  private static final LastPoint NONE = new LastPoint(List.of(), 0, "", 0);

  static LastPoint of(Metric metric) {
    return switch (metric.getDataCase()) {
      case GAUGE -> last(metric.getGauge().getDataPointsList(), LastPoint::number);
      case SUM -> last(metric.getSum().getDataPointsList(), LastPoint::number);
      case HISTOGRAM -> last(metric.getHistogram().getDataPointsList(), LastPoint::histogram);
      case EXPONENTIAL_HISTOGRAM ->
          last(metric.getExponentialHistogram().getDataPointsList(), LastPoint::exponential);
      case SUMMARY -> last(metric.getSummary().getDataPointsList(), LastPoint::summary);
      case DATA_NOT_SET -> NONE;
    };
  }

  private static <P> LastPoint last(List<P> points, BiFunction<P, Integer, LastPoint> formatter) {
    return points.isEmpty() ? NONE : formatter.apply(points.getLast(), points.size());
  }

  private static LastPoint number(NumberDataPoint last, int count) {
    String value =
        switch (last.getValueCase()) {
          case AS_INT -> Long.toString(last.getAsInt());
          case AS_DOUBLE -> Formats.number(last.getAsDouble());
          case VALUE_NOT_SET -> "no value";
        };
    return new LastPoint(last.getAttributesList(), count, value, last.getTimeUnixNano());
  }

  private static LastPoint histogram(HistogramDataPoint last, int count) {
    return new LastPoint(
        last.getAttributesList(),
        count,
        countAndSum(last.getCount(), last.getSum(), last.getFlags()),
        last.getTimeUnixNano());
  }

  private static LastPoint exponential(ExponentialHistogramDataPoint last, int count) {
    return new LastPoint(
        last.getAttributesList(),
        count,
        countAndSum(last.getCount(), last.getSum(), last.getFlags()),
        last.getTimeUnixNano());
  }

  private static LastPoint summary(SummaryDataPoint last, int count) {
    return new LastPoint(
        last.getAttributesList(),
        count,
        countAndSum(last.getCount(), last.getSum(), last.getFlags()),
        last.getTimeUnixNano());
  }

  private static String countAndSum(long count, double sum, int flags) {
    String text =
        HistogramFlags.hasFloatCounts(flags)
            ? Formats.number(HistogramFlags.count(count, flags))
            : Long.toUnsignedString(count);
    return "count " + text + ", sum " + Formats.number(sum);
  }
}

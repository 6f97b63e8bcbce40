package io.heliograph.alerting.query;

import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.Labels;

/** One series of an instant query's result, with its value. */
public record VectorSample(Labels labels, Value value) {

  /** A number or a histogram. */
  public sealed interface Value {

    record FloatValue(double value) implements Value {}

    record HistogramValue(FloatHistogram value) implements Value {}
  }

  public static VectorSample of(Labels labels, double number) {
    return new VectorSample(labels, new Value.FloatValue(number));
  }
}

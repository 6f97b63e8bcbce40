package io.heliograph.alerting.unittest;

import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramLiteral;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.MemorySeries;
import io.heliograph.promql.series.SeriesText;
import io.heliograph.promql.series.Staleness;
import java.util.List;
import java.util.Optional;

/** A test's input series and the series that rules record. Confined to one thread. */
final class TestSeries implements ResultWriter {

  private final MemorySeries series = new MemorySeries();

  /** The simulated time. Later samples are not visible yet. */
  private long nowUnixMillis;

  /** Adds an input series. */
  void add(TestGroup group, TestGroup.Input input) {
    Labels labels = SeriesText.labels(input.series());
    List<Optional<SeriesText.Value>> values = SeriesText.values(input.values());
    for (int i = 0; i < values.size(); i++) {
      long time = group.start() + i * group.interval().toMillis();
      values.get(i).ifPresent(value -> series.put(labels, time, value, 0));
    }
  }

  /** Sets the simulated time, in unix milliseconds. */
  void moveTo(long unixMillis) {
    nowUnixMillis = unixMillis;
  }

  /** The series up to the simulated time. */
  SeriesAccess access() {
    return SeriesAccess.of((matchers, from, to, sink) ->
        series.select(matchers, from, Math.min(to, nowUnixMillis), sink));
  }

  @Override
  public Optional<String> defect(RuleSample sample) {
    return series
        .valueAt(sample.labels(), sample.unixMillis())
        .filter(value -> !value.equals(value(sample)))
        .map(value -> "duplicate sample for timestamp: " + sample.labels());
  }

  @Override
  public Optional<String> write(List<RuleSample> samples) {
    for (RuleSample sample : samples) {
      boolean hasValue = series.valueAt(sample.labels(), sample.unixMillis()).isPresent();
      if (!sample.isInternal() && (!hasValue || !isStaleMarker(sample))) {
        series.put(sample.labels(), sample.unixMillis(), value(sample), 0);
      }
    }
    return Optional.empty();
  }

  private static boolean isStaleMarker(RuleSample sample) {
    return sample.value() instanceof VectorSample.Value.FloatValue(double number)
        && Staleness.isMarker(number);
  }

  private static SeriesText.Value value(RuleSample sample) {
    return switch (sample.value()) {
      case VectorSample.Value.FloatValue(double number) -> new SeriesText.Value.FloatValue(number);
      case VectorSample.Value.HistogramValue(FloatHistogram histogram) ->
          new SeriesText.Value.HistogramValue(new HistogramLiteral(histogram, false));
    };
  }
}

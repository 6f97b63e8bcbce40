package io.heliograph.promql.series;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Longs;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory series source for tests of queries and rules. Histograms get the same hints as from
 * Prometheus's storage, which reports the absence of a reset always, but a reset only to queries
 * for counts and sums. Confined to one thread.
 */
public final class MemorySeries implements SeriesSource {

  private record Sample(SeriesText.Value value, long start) {}

  private final Map<Labels, TreeMap<Long, Sample>> series = new TreeMap<>();

  private boolean reportsResets;

  /** Sets whether histogram hints report counter resets. */
  public void reportResets(boolean isEnabled) {
    reportsResets = isEnabled;
  }

  public void clear() {
    series.clear();
  }

  /**
   * Adds a sample, replacing any with the same timestamp.
   *
   * @param time Unix milliseconds
   * @param start the start time; 0 if unknown
   */
  public void put(Labels labels, long time, SeriesText.Value value, long start) {
    series.computeIfAbsent(labels, ignored -> new TreeMap<>()).put(time, new Sample(value, start));
  }

  /** The value that a series has at exactly this time. */
  public Optional<SeriesText.Value> valueAt(Labels labels, long time) {
    return Optional.ofNullable(series.get(labels))
        .map(samples -> samples.get(time))
        .map(Sample::value);
  }

  @Override
  public void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink) {
    SeriesMatcher matcher = new SeriesMatcher(matchers);
    series.forEach((labels, samples) -> {
      if (matcher.matches(labels) && fromUnixMillis <= toUnixMillis) {
        sink.accept(
            stored(
                labels,
                samples.subMap(fromUnixMillis, true, toUnixMillis, true),
                histogram(samples.lowerEntry(fromUnixMillis))));
      }
    });
  }

  private FloatHistogram hinted(FloatHistogram histogram, @Nullable FloatHistogram previous) {
    if (histogram.resetHint() == CounterResetHint.GAUGE) {
      return histogram;
    }
    if (previous == null || !previous.isCompatibleWith(histogram)) {
      return histogram.withResetHint(CounterResetHint.UNKNOWN);
    }
    if (!histogram.isResetSince(previous)) {
      return histogram.withResetHint(CounterResetHint.NOT_RESET);
    }
    return histogram.withResetHint(
        reportsResets ? CounterResetHint.RESET : CounterResetHint.UNKNOWN);
  }

  private static @Nullable FloatHistogram histogram(Map.@Nullable Entry<Long, Sample> sample) {
    return sample != null
            && sample.getValue().value instanceof SeriesText.Value.HistogramValue(var literal)
        ? literal.histogram()
        : null;
  }

  /**
   * @param before the histogram before the first sample
   */
  private StoredSeries stored(
      Labels labels, Map<Long, Sample> samples, @Nullable FloatHistogram before) {
    List<Long> floatTimes = new ArrayList<>();
    List<Long> floatStarts = new ArrayList<>();
    List<Double> floats = new ArrayList<>();
    List<Long> histogramTimes = new ArrayList<>();
    List<Long> histogramStarts = new ArrayList<>();
    List<FloatHistogram> histograms = new ArrayList<>();
    FloatHistogram previous = before;
    for (Map.Entry<Long, Sample> entry : samples.entrySet()) {
      long time = entry.getKey();
      Sample sample = entry.getValue();
      switch (sample.value) {
        case SeriesText.Value.FloatValue(double value) -> {
          previous = null;
          floatTimes.add(time);
          floatStarts.add(sample.start);
          floats.add(value);
        }
        case SeriesText.Value.HistogramValue(var literal) -> {
          histogramTimes.add(time);
          histogramStarts.add(sample.start);
          histograms.add(hinted(literal.histogram(), previous));
          previous = literal.histogram();
        }
      }
    }
    long[] times = Longs.toArray(floatTimes);
    return new StoredSeries(
        labels,
        Set.copyOf(floatStarts).size() == 1
            ? new FloatSamples(times, Doubles.toArray(floats), floatStarts.getFirst())
            : new FloatSamples(times, Doubles.toArray(floats), Longs.toArray(floatStarts)),
        new HistogramSamples(
            Longs.toArray(histogramTimes), histograms, Longs.toArray(histogramStarts)));
  }
}

package io.heliograph.promql.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the start times of a counter. Each <em>run</em> of samples with one start time gets one
 * new start time. A run also ends at a gap of {@link #history}. Times are Unix milliseconds.
 */
public interface CounterStarts {

  /**
   * Returns the start time of a run, which is usually unchanged.
   *
   * @param start its stored start time; 0 if unknown
   * @param time the time of its first sample
   * @param value the first sample, or its count if it is a histogram
   */
  long of(long start, long time, double value);

  /** A sample that is this old has no effect on the start time of a later one. */
  long history();

  /** Returns the series with corrected start times, or itself if none has changed. */
  @SuppressWarnings("ReferenceEquality") // Nearly all series are unchanged, and need no copy.
  default StoredSeries applyTo(StoredSeries series) {
    if (!series.counters().isEmpty()) {
      return series.withCounters(series.counters().stream().map(this::applyTo).toList());
    }
    FloatSamples floats = applyTo(series.floats());
    HistogramSamples histograms = applyTo(series.histograms());
    List<SampleSummary> summaries = applyTo(series.summaries());
    return floats == series.floats()
            && histograms == series.histograms()
            && summaries == series.summaries()
        ? series
        : new StoredSeries(series.labels(), floats, histograms, summaries, false, List.of());
  }

  private FloatSamples applyTo(FloatSamples floats) {
    int size = floats.size();
    if (size == 0) {
      return floats;
    }
    if (floats.hasOneStart() && floats.time(size - 1) - floats.time(0) < history()) {
      long start = of(floats.startTime(0), floats.time(0), floats.value(0));
      return start == floats.startTime(0) ? floats : floats.withStartTime(start);
    }
    long[] starts = corrected(size, floats::startTime, floats::time, floats::value);
    return starts == null ? floats : floats.withStartTimes(starts);
  }

  private HistogramSamples applyTo(HistogramSamples histograms) {
    if (histograms.size() == 0) {
      return histograms;
    }
    long[] starts =
        corrected(
            histograms.size(),
            histograms::startTime,
            histograms::time,
            i ->
                Staleness.isMarker(histograms.value(i))
                    ? Staleness.MARKER
                    : histograms.value(i).count());
    return starts == null ? histograms : histograms.withStartTimes(starts);
  }

  private List<SampleSummary> applyTo(List<SampleSummary> summaries) {
    List<SampleSummary> result = summaries;
    long start = 0;
    for (int i = 0; i < summaries.size(); i++) {
      SampleSummary one = summaries.get(i);
      if (i == 0
          || one.startTime() != summaries.get(i - 1).startTime()
          || one.firstTime() - summaries.get(i - 1).lastTime() >= history()) {
        start = of(one.startTime(), one.firstTime(), one.first());
      }
      if (start != one.startTime()) {
        result = result instanceof ArrayList ? result : new ArrayList<>(summaries);
        result.set(i, one.withStartTime(start));
      }
    }
    return result;
  }

  /** Returns null if no start time has changed. Staleness markers belong to the run before them. */
  private long @Nullable [] corrected(
      int size, IntToLongFunction starts, IntToLongFunction times, IntToDoubleFunction values) {
    long[] result = null;
    long stored = -1;
    long start = 0;
    long history = history();
    for (int i = 0; i < size; i++) {
      long time = times.applyAsLong(i);
      boolean continues = i > 0 && time - times.applyAsLong(i - 1) < history;
      if ((starts.applyAsLong(i) != stored || !continues)
          && !Staleness.isMarker(values.applyAsDouble(i))) {
        stored = starts.applyAsLong(i);
        boolean overlaps = continues && times.applyAsLong(i - 1) >= stored;
        start = overlaps ? stored : of(stored, time, values.applyAsDouble(i));
        if (start != stored && result == null) {
          result = new long[size];
          Arrays.setAll(result, starts);
        }
      }
      if (result != null) {
        result[i] = start;
      }
    }
    return result;
  }
}

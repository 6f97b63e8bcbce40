package io.heliograph.bench.gauge;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.query.baseline.GaugeModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Compares the baseline model for single series with a simple standard deviation detector. */
public final class GaugeBench {

  private static final Map<String, String> SOURCES =
      Map.of("nab", "Numenta Anomaly Benchmark", "mscloud", "Microsoft's cloud monitoring");

  private static final int DAY_SECONDS = 86_400;

  /** The simple detector's thresholds, in standard deviations from the last day's mean. */
  private static final List<Integer> LIMITS = List.of(4, 6);

  private GaugeBench() {}

  private static Map<String, Function<LabelledSeries, boolean[]>> detectors() {
    Map<String, Function<LabelledSeries, boolean[]>> all = new LinkedHashMap<>();
    all.put("baseline model", GaugeBench::markAnomalies);
    LIMITS.forEach(limit ->
        all.put("mean of a day, " + limit + " deviations", series -> farFromMean(series, limit)));
    return all;
  }

  static boolean[] markAnomalies(LabelledSeries series) {
    GaugeModel model = new GaugeModel(series.stepSeconds());
    boolean[] isMarked = new boolean[series.values().length];
    for (int i = 0; i < isMarked.length; i++) {
      double value = series.values()[i];
      long time = series.unixSeconds()[i];
      isMarked[i] = model.baseline(time).stream().anyMatch(range -> range.score(value) > 1);
      model.learn(time, value);
    }
    return isMarked;
  }

  static boolean[] farFromMean(LabelledSeries series, int limit) {
    int day = Math.max(24, DAY_SECONDS / series.stepSeconds());
    double[] values = series.values();
    boolean[] isMarked = new boolean[values.length];
    for (int i = 24; i < values.length; i++) {
      int from = Math.max(0, i - day);
      double mean = IntStream.range(from, i).mapToDouble(k -> values[k]).average().orElseThrow();
      double variance =
          IntStream.range(from, i)
              .mapToDouble(k -> (values[k] - mean) * (values[k] - mean))
              .average()
              .orElseThrow();
      isMarked[i] = Math.abs(values[i] - mean) > limit * Math.sqrt(variance);
    }
    return isMarked;
  }

  /** Returns a table for each data source and split (held-out or tuning). */
  public static List<Section> run(List<LabelledSeries> all) {
    List<Section> sections = new ArrayList<>();
    for (String half : List.of("held-out", "tune")) {
      for (String source : List.of("nab", "mscloud")) {
        List<LabelledSeries> series =
            all.stream()
                .filter(one -> one.half().equals(half) && one.source().equals(source))
                .toList();
        sections.add(section(SOURCES.get(source) + ", " + half, series));
      }
    }
    return sections;
  }

  private static Section section(String title, List<LabelledSeries> series) {
    List<Figure> figures = new ArrayList<>();
    int events = 0;
    for (var detector : detectors().entrySet()) {
      DetectionScore marks =
          series.stream()
              .map(one -> DetectionScore.of(one, detector.getValue().apply(one)))
              .reduce(DetectionScore.NONE, DetectionScore::plus);
      events = marks.events();
      String name = detector.getKey();
      figures.add(Figure.of(name, "events found", 100.0 * marks.found() / events, "%"));
      figures.add(Figure.of(name, "false marks", marks.falseMarks() / marks.weeks(), "a week"));
    }
    return new Section(
        title,
        figures,
        List.of(series.size() + " series, " + events + " manually labelled events."));
  }
}

package io.heliograph.promql.script;

import io.heliograph.promql.histogram.ClassicHistogram;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramLiteral;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.MemorySeries;
import io.heliograph.promql.series.SeriesText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the series of a {@code load} command into memory. */
final class Loader {

  /** When counters began, relative to their samples: {@code -1m}, {@code -1m+1sx3}, {@code _x2}. */
  private static final Pattern START =
      Pattern.compile("([+-]?[0-9a-z]+?)(?:([+-])([0-9a-z]+?))?(?:x([0-9]+))?");

  private static final Pattern CLASSIC = Pattern.compile("(.+)_(bucket|count|sum)");

  private final MemorySeries series;
  private final Script.Command.Load load;

  /** Native histograms under construction, by labels and time. */
  private final Map<Labels, TreeMap<Long, Classic>> classics = new TreeMap<>();

  private static final class Classic {
    private final TreeMap<Double, Double> buckets = new TreeMap<>();
    private Optional<Double> count = Optional.empty();
    private double sum;
  }

  Loader(MemorySeries series, Script.Command.Load load) {
    this.series = series;
    this.load = load;
  }

  void run() {
    Map<Labels, List<Long>> starts = new HashMap<>();
    for (String line : load.lines()) {
      int end = SeriesText.descriptionEnd(line);
      if (line.startsWith("@st", end)) {
        starts.put(SeriesText.labels(line.substring(0, end)), offsets(line.substring(end + 3)));
      } else {
        SeriesText text = SeriesText.parse(line);
        put(text, starts.getOrDefault(text.labels(), List.of()));
      }
    }
    classics.forEach((labels, samples) ->
        samples.forEach((time, classic) ->
            series.put(labels, time, new SeriesText.Value.HistogramValue(literal(classic)), 0)));
  }

  private void put(SeriesText text, List<Long> offsets) {
    for (int i = 0; i < text.values().size(); i++) {
      long time = i * load.interval();
      long start = i < offsets.size() && offsets.get(i) != null ? time + offsets.get(i) : 0;
      text.values()
          .get(i)
          .ifPresent(value -> {
            series.put(text.labels(), time, value, start);
            if (load.convertsClassic()
                && value instanceof SeriesText.Value.FloatValue(double number)) {
              convert(text.labels(), time, number);
            }
          });
    }
  }

  /** The offset at each sample, null where none is known. */
  private static List<Long> offsets(String text) {
    List<Long> offsets = new ArrayList<>();
    for (String item : text.strip().split("\\s+")) {
      if (item.startsWith("_")) {
        int count = item.equals("_") ? 1 : Integer.parseInt(item.substring(2));
        for (int i = 0; i < count; i++) {
          offsets.add(null);
        }
        continue;
      }
      Matcher start = START.matcher(item);
      if (!start.matches()) {
        throw new IllegalArgumentException("start time: " + item);
      }
      long offset = Script.millis(start.group(1));
      long change = start.group(3) == null ? 0 : Script.millis(start.group(3));
      int count = start.group(4) == null ? 0 : Integer.parseInt(start.group(4));
      for (int i = 0; i <= count; i++) {
        offsets.add(offset);
        offset += "-".equals(start.group(2)) ? -change : change;
      }
    }
    return offsets;
  }

  private void convert(Labels labels, long time, double value) {
    Matcher name = CLASSIC.matcher(labels.metricName());
    if (!name.matches()) {
      return;
    }
    Classic classic =
        classics
            .computeIfAbsent(
                labels.with("le", "").with(Labels.METRIC_NAME, name.group(1)),
                ignored -> new TreeMap<>())
            .computeIfAbsent(time, ignored -> new Classic());
    switch (name.group(2)) {
      case "count" -> classic.count = Optional.of(value);
      case "sum" -> classic.sum = value;
      default -> {
        try {
          classic.buckets.put(HistogramLiteral.parseNumber(labels.get("le")), value);
        } catch (NumberFormatException e) {
          // A series without a bound is not a bucket.
        }
      }
    }
  }

  private static HistogramLiteral literal(Classic classic) {
    double[] bounds = classic.buckets.keySet().stream().mapToDouble(bound -> bound).toArray();
    double[] counts = classic.buckets.values().stream().mapToDouble(count -> count).toArray();
    ClassicHistogram histogram = new ClassicHistogram(bounds, counts);
    FloatHistogram converted =
        histogram.toNative(classic.count.orElse(histogram.count()), classic.sum);
    return new HistogramLiteral(converted, false);
  }
}

package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Grouping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Determines the series of a pipeline's current line. Caches series, because most lines belong to
 * known ones. Confined to one thread.
 */
public final class SeriesLabels {

  /** Maximum number of cached series. Further ones are rebuilt for each line. */
  private static final int CACHED_SERIES_MAX = 10_000;

  private final LineLabels line;

  /** The grouping's label names, which are either kept or removed. */
  private final List<String> names;

  private final boolean isWithout;

  /** The current line's key in {@link #byValues}. */
  private final List<String> values = new ArrayList<>();

  /** Keyed by the values of the grouping labels, in order. */
  private final Map<List<String>, Labels> byValues = new HashMap<>();

  /** Keyed by stream labels, for lines without other labels. */
  private final Map<Labels, Labels> byStream = new HashMap<>();

  SeriesLabels(LineLabels line, Optional<Grouping> grouping, Optional<String> unwrapped) {
    this.line = line;
    this.isWithout = grouping.map(Grouping::isWithout).orElse(true);
    Set<String> all = new HashSet<>(grouping.map(Grouping::labels).orElse(List.of()));
    if (isWithout) {
      unwrapped.ifPresent(all::add);
      all.removeIf(Stage::isErrorLabel);
    }
    this.names = List.copyOf(all);
  }

  /** Returns the labels of the current line's series, including the error labels if it has any. */
  public Labels current() {
    if (isWithout && !line.isStream()) {
      return line.all().without(names);
    }
    if (isWithout) {
      Labels stream = line.stream();
      Labels known = byStream.get(stream);
      return known == null ? cache(byStream, stream, stream.without(names)) : known;
    }
    values.clear();
    for (int i = 0; i < names.size(); i++) {
      values.add(line.get(names.get(i)));
    }
    if (line.hasError()) {
      values.add(line.get(Stage.ERROR));
      values.add(line.get(Stage.ERROR_DETAILS));
    }
    Labels labels = byValues.get(values);
    return labels == null ? cache(byValues, new ArrayList<>(values), buildLabels()) : labels;
  }

  private static <T> Labels cache(Map<T, Labels> known, T key, Labels labels) {
    if (known.size() < CACHED_SERIES_MAX) {
      known.put(key, labels);
    }
    return labels;
  }

  private Labels buildLabels() {
    Map<String, String> labels = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      labels.put(names.get(i), values.get(i));
    }
    if (values.size() > names.size()) {
      labels.put(Stage.ERROR, values.get(names.size()));
      labels.put(Stage.ERROR_DETAILS, values.getLast());
    }
    return Labels.of(labels);
  }
}

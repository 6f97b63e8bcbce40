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
 * Tells which series the present line of a pipeline belongs to. It remembers them, as most lines
 * belong to known ones. Confined to one thread.
 */
public final class SeriesLabels {

  /** Labels of series that are remembered; more are made anew each time. */
  private static final int KNOWN_MAX = 10_000;

  private final LineLabels line;

  /** Labels that the series has, or that it lacks. */
  private final List<String> names;

  private final boolean isWithout;

  /** The current line's key in {@link #byValues}. */
  private final List<String> values = new ArrayList<>();

  /** By the values of the names, in their order. */
  private final Map<List<String>, Labels> byValues = new HashMap<>();

  /** By the labels of streams whose lines have no others. */
  private final Map<Labels, Labels> byStream = new HashMap<>();

  SeriesLabels(LineLabels line, Optional<Grouping> grouping, Optional<String> unwrapped) {
    this.line = line;
    this.isWithout = grouping.map(Grouping::isWithout).orElse(true);
    Set<String> all = new HashSet<>(grouping.map(Grouping::labels).orElse(List.of()));
    if (isWithout) {
      unwrapped.ifPresent(all::add);
    }
    this.names = List.copyOf(all);
  }

  /** The labels of the series. A line with an error is in one that says so. */
  public Labels current() {
    if (isWithout && !line.isStream()) {
      return line.all().without(names);
    }
    if (isWithout) {
      Labels stream = line.stream();
      Labels known = byStream.get(stream);
      return known == null ? remembered(byStream, stream, stream.without(names)) : known;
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
    return labels == null ? remembered(byValues, new ArrayList<>(values), labelled()) : labels;
  }

  private static <T> Labels remembered(Map<T, Labels> known, T key, Labels labels) {
    if (known.size() < KNOWN_MAX) {
      known.put(key, labels);
    }
    return labels;
  }

  private Labels labelled() {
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

package io.heliograph.logql.pipeline;

import io.heliograph.promql.series.Labels;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A line as a query gives it. No label is in two of the three groups.
 *
 * @param stream labels of its stream that are left
 * @param metadata further labels that were stored with it and are left
 * @param parsed labels that the query gave it, ordered by name; values are empty only if {@code
 *     logfmt} was to keep them
 */
public record LogEntry(
    long unixNanos, String line, Labels stream, Labels metadata, Map<String, String> parsed) {
  public LogEntry {
    parsed = Collections.unmodifiableMap(new TreeMap<>(parsed));
  }
}

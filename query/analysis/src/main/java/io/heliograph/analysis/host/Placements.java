package io.heliograph.analysis.host;

import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.logindex.result.LogStream;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.cache.CachedTraceql;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.records.Logs;
import io.heliograph.query.records.line.RecordLabels;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.syntax.Literals;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds where services run, from the resources of their spans and log records. Thread-safe. */
final class Placements {

  /** Whole minutes let the result cache reuse all but the newest step. */
  private static final long STEP_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long WINDOW_NANOS = 15 * STEP_NANOS;
  private static final String RESOURCE = "resource.";

  private final CachedTraceql spans;
  private final Logs logs;

  Placements(CachedTraceql spans, Logs logs) {
    this.spans = spans;
    this.logs = logs;
  }

  /**
   * The placements in the minute of a time and the 15 minutes before, in {@link Placement#ORDER}.
   *
   * @param environment empty for all
   * @param warnings receives the reasons why the result is incomplete
   */
  NavigableSet<Placement> at(
      Call call, long unixMillis, String environment, Collection<String> warnings) {
    long minute = TimeUnit.MILLISECONDS.toNanos(unixMillis) / STEP_NANOS * STEP_NANOS;
    TimeRange range = new TimeRange(Math.max(1, minute - WINDOW_NANOS), minute + STEP_NANOS);
    NavigableSet<Placement> found = new TreeSet<>(Placement.ORDER);

    QueryTraceMetricsResponse counts = spans.execute(call, spanCounts(range, environment));
    warnings.addAll(counts.getStatistics().getWarningsList());
    counts.getSeriesList().forEach(series -> found.add(placement(series)));

    LogStreams streams = logs.streams(call, range, Filter.ALL, Filter.ALL);
    warnings.addAll(streams.statistics().warnings());
    for (LogStream stream : streams.streams()) {
      Labels labels = RecordLabels.stream(stream.resource().message());
      if (environment.isEmpty() || isIn(environment, labels)) {
        found.add(Placement.of(key -> labels.get(AttributeNaming.label(key))));
      }
    }
    found.removeIf(
        one -> one.service().isEmpty() || one.service().equals(RecordLabels.UNKNOWN_SERVICE));
    return found;
  }

  private static QueryTraceMetricsRequest spanCounts(TimeRange range, String environment) {
    String condition =
        environment.isEmpty()
            ? ""
            : "resource.deployment.environment.name = %1$s || resource.deployment.environment = %1$s"
                .formatted(Literals.quoted(environment));
    String fields = Placement.KEYS.stream().map(RESOURCE::concat).collect(Collectors.joining(", "));
    return QueryTraceMetricsRequest.newBuilder()
        .setQuery("{ %s } | count_over_time() by (%s)".formatted(condition, fields))
        .setRange(
            io.heliograph.api.v1.TimeRange.newBuilder()
                .setStartUnixNano(range.startUnixNanos())
                .setEndUnixNano(range.endUnixNanos()))
        .setStepNanos(STEP_NANOS)
        .build();
  }

  private static Placement placement(TraceMetricSeries series) {
    Map<String, String> values = new HashMap<>();
    series
        .getLabelsList()
        .forEach(label -> values.put(label.getKey(), AttributeNaming.text(label.getValue())));
    return Placement.of(key -> values.getOrDefault(RESOURCE + key, ""));
  }

  private static boolean isIn(String environment, Labels stream) {
    return environment.equals(stream.get("deployment_environment_name"))
        || environment.equals(stream.get("deployment_environment"));
  }
}

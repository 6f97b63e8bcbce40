package io.heliograph.analysis.host;

import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.query.cache.CachedTraceql;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.records.Logs;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.syntax.Literals;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where services run by scanning spans and log records. It is used during an upgrade, while a
 * shard lacks {@link Placements#READ}. Thread-safe.
 */
final class ScannedPlacements {

  private static final String RESOURCE = "resource.";

  private final CachedTraceql spans;
  private final Logs logs;

  ScannedPlacements(CachedTraceql spans, Logs logs) {
    this.spans = spans;
    this.logs = logs;
  }

  Placements.Found find(Call call, Placements.Request request) {
    QueryTraceMetricsResponse counts =
        spans.execute(call, spanCounts(request.range(), request.environment()));
    LogStreams streams = logs.streams(call, request.range(), Filter.ALL, Filter.ALL);
    return new Placements.Found(
        Stream.concat(
                counts.getSeriesList().stream().map(ScannedPlacements::placement),
                streams.streams().stream()
                    .flatMap(one ->
                        Placement.of(one.resource().message(), request.environment()).stream()))
            .toList(),
        Stream.concat(
                ApiWarnings.of(counts.getStatistics()).stream(),
                streams.statistics().warnings().stream())
            .toList());
  }

  private static QueryTraceMetricsRequest spanCounts(TimeRange range, String environment) {
    String condition =
        environment.isEmpty() ? "" : EnvironmentKeys.traceql(Literals.quoted(environment));
    String fields = Placement.KEYS.stream().map(RESOURCE::concat).collect(Collectors.joining(", "));
    return QueryTraceMetricsRequest.newBuilder()
        .setQuery("{ %s } | count_over_time() by (%s)".formatted(condition, fields))
        .setRange(
            io.heliograph.api.v1.TimeRange.newBuilder()
                .setStartUnixNano(range.startUnixNanos())
                .setEndUnixNano(range.endUnixNanos()))
        .setStepNanos(PlacementSummary.MINUTE_NANOS)
        .build();
  }

  private static Placement placement(TraceMetricSeries series) {
    Map<String, String> values = new HashMap<>();
    series
        .getLabelsList()
        .forEach(label -> values.put(label.getKey(), AttributeNaming.text(label.getValue())));
    return Placement.of(key -> values.getOrDefault(RESOURCE + key, ""));
  }
}

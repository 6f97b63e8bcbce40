package io.heliograph.query.promql;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.BlockThreads;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Runs PromQL queries over the metrics that a test sends. */
final class MetricQueries implements AutoCloseable {

  private static final Instant NOW = Instant.parse("2026-03-04T00:30:00Z");
  static final String TENANT = "t";

  private long receivedUnixNanos = nanos(0);

  final MetricStore store =
      MetricStore.open(
          MetricStoreConfig.DEFAULT,
          FaultFileSystem.create().path("/metrics"),
          new VirtualClock(NOW),
          BlockThreads.of(Runnable::run),
          RemoteObjects.NONE,
          RetentionGuard.none(),
          SeriesThinner.COMPILER);

  /**
   * A point.
   *
   * @param start seconds ago, as {@code time}
   */
  static NumberDataPoint point(long start, long time, double value, String... attributes) {
    return NumberDataPoint.newBuilder()
        .setStartTimeUnixNano(nanos(start))
        .setTimeUnixNano(nanos(time))
        .setAsDouble(value)
        .addAllAttributes(attributes(attributes))
        .build();
  }

  static long nanos(long secondsAgo) {
    return (NOW.getEpochSecond() - secondsAgo) * 1_000_000_000;
  }

  /** Attributes of keys and values in turn. */
  static List<KeyValue> attributes(String... texts) {
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < texts.length; i += 2) {
      values.put(texts[i], texts[i + 1]);
    }
    return values.entrySet().stream()
        .map(entry ->
            KeyValue.newBuilder()
                .setKey(entry.getKey())
                .setValue(AnyValue.newBuilder().setStringValue(entry.getValue()))
                .build())
        .toList();
  }

  static Metric counter(String name, NumberDataPoint... points) {
    return sum(name, AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE, points);
  }

  static Metric deltas(String name, NumberDataPoint... points) {
    return sum(name, AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA, points);
  }

  private static Metric sum(
      String name, AggregationTemporality temporality, NumberDataPoint... points) {
    return Metric.newBuilder()
        .setName(name)
        .setSum(
            Sum.newBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(temporality)
                .addAllDataPoints(List.of(points)))
        .build();
  }

  static Metric gauge(String name, NumberDataPoint... points) {
    return Metric.newBuilder()
        .setName(name)
        .setGauge(Gauge.newBuilder().addAllDataPoints(List.of(points)))
        .build();
  }

  /** Sends metrics of a resource and of no scope. */
  void send(List<KeyValue> resource, Metric... metrics) {
    send(resource, InstrumentationScope.getDefaultInstance(), metrics);
  }

  void send(List<KeyValue> resource, InstrumentationScope scope, Metric... metrics) {
    MetricsData.Builder data = MetricsData.newBuilder();
    var ofResource = data.addResourceMetricsBuilder();
    ofResource.getResourceBuilder().addAllAttributes(resource);
    ofResource.addScopeMetricsBuilder().setScope(scope).addAllMetrics(List.of(metrics));
    byte[] bytes = data.build().toByteArray();
    apply(
        new IngestFrame(
            Signal.METRICS,
            TENANT,
            receivedUnixNanos,
            IngestFrame.OTLP_PROTOBUF,
            bytes,
            0,
            bytes.length));
  }

  /** Later metrics arrive that much later. */
  void pass(Duration time) {
    receivedUnixNanos += time.toNanos();
  }

  /** Deletes the older points of the series with an attribute. */
  void delete(String key, String value, long secondsAgo) {
    Filter filter = new Filter.In(Field.attribute(Level.ITEM, key), List.of(Value.of(value)));
    byte[] payload = new RowDeletion(Signal.METRICS, filter, 0, nanos(secondsAgo)).toPayload();
    apply(
        new IngestFrame(
            FrameKind.DELETION,
            TENANT,
            nanos(0),
            RowDeletion.FORMAT,
            payload,
            0,
            payload.length,
            new UUID(0, 1)));
    store.checkpoint();
  }

  void apply(IngestFrame frame) {
    store.consumer().apply(frame, new LogPosition(0, store.consumer().passedOffset(0)));
  }

  /** The result of an instant query at the current time, as values by labels. */
  Map<String, Double> runQuery(String query) {
    return runQuery(query, 0);
  }

  Map<String, Double> runQuery(String query, long secondsAgo) {
    Map<String, Double> queryResult = new TreeMap<>();
    for (SeriesValues series : runQuery(query, EvaluationSteps.at(nanos(secondsAgo) / 1_000_000))) {
      queryResult.put(series.labels().toString(), series.values().floatAt(0));
    }
    return queryResult;
  }

  List<SeriesValues> runQuery(String query, EvaluationSteps steps) {
    ShardedSeries source =
        new ShardedSeries(
            OneStore.metrics(store),
            new Call(
                TenantScope.all(TENANT),
                SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0)));
    return ((PromqlResult.Value.Vector)
            QueryEvaluation.evaluate(
                    new PromqlQuery(
                        query,
                        Parser.parse(query),
                        steps,
                        source,
                        PromqlQuery.Settings.DEFAULT,
                        EvaluationBudget.UNLIMITED))
                .value())
        .series();
  }

  @Override
  public void close() {
    store.close();
  }
}

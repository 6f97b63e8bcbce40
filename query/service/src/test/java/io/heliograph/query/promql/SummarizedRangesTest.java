package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.AnyValue;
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
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queries over long ranges give the same results from summaries, or from the samples near each
 * step, as from all samples.
 */
class SummarizedRangesTest {

  private static final Instant NOW = Instant.parse("2026-03-04T00:30:00Z");
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final int HOURS = 72;

  /** A time on the hour, and one that is not. */
  private static final long[] STARTS = {
    NOW.minus(Duration.ofMinutes(30)).minus(Duration.ofHours(60)).toEpochMilli(),
    NOW.minus(Duration.ofHours(60)).toEpochMilli() + 12_345
  };

  private static final VirtualClock CLOCK = new VirtualClock(NOW);

  private static final MetricStore STORE =
      MetricStore.open(
          MetricStoreConfig.DEFAULT,
          FaultFileSystem.create().path("/metrics"),
          CLOCK,
          Runnable::run);

  @BeforeAll
  static void fill() {
    SplittableRandom random = new SplittableRandom(7);
    for (int instance = 0; instance < 3; instance++) {
      double counted = 0;
      long started = NOW.minus(Duration.ofDays(10)).toEpochMilli();
      for (int hour = 0; hour < HOURS; hour++) {
        Sum.Builder counter =
            Sum.newBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(
                    AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
        Gauge.Builder gauge = Gauge.newBuilder();
        for (int i = 1; i <= 240; i++) {
          long time = NOW.toEpochMilli() - (HOURS - hour) * HOUR + i * 15_000L + instance * 777L;
          if (random.nextInt(6_000) == 0) {
            counted = 0;
            started = time - 10_000;
          }
          counted += random.nextInt(50);
          counter.addDataPoints(point(time, started, counted, instance));
          gauge.addDataPoints(point(time, 0, random.nextInt(10_000) / 100.0, instance));
        }
        apply(Metric.newBuilder().setName("requests").setSum(counter));
        apply(Metric.newBuilder().setName("load").setGauge(gauge));
      }
    }
    // Two hours later, the first checkpoint seals the data and writes its hourly summaries.
    STORE.checkpoint();
    CLOCK.advance(Duration.ofHours(2));
    apply(
        Metric.newBuilder()
            .setName("later")
            .setGauge(Gauge.newBuilder().addDataPoints(point(NOW.toEpochMilli(), 0, 1, 0))));
    STORE.checkpoint();
  }

  private static NumberDataPoint point(long time, long start, double value, int instance) {
    return NumberDataPoint.newBuilder()
        .setTimeUnixNano(time * 1_000_000)
        .setStartTimeUnixNano(start * 1_000_000)
        .setAsDouble(value)
        .addAttributes(
            KeyValue.newBuilder()
                .setKey("core")
                .setValue(AnyValue.newBuilder().setIntValue(instance)))
        .build();
  }

  private static void apply(Metric.Builder metric) {
    MetricsData.Builder data = MetricsData.newBuilder();
    data.addResourceMetricsBuilder().addScopeMetricsBuilder().addMetrics(metric);
    byte[] bytes = data.build().toByteArray();
    long now = NOW.toEpochMilli() * 1_000_000;
    STORE
        .consumer()
        .apply(
            new IngestFrame(
                Signal.METRICS, "t", now, IngestFrame.OTLP_PROTOBUF, bytes, 0, bytes.length),
            new LogPosition(0, STORE.consumer().passedOffset(0)));
  }

  @AfterAll
  static void close() {
    STORE.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rate(requests_total[1h])",
        "increase(requests_total[3h])",
        "sum(rate(requests_total[24h] offset 90m))",
        "delta(load[2h])",
        "rate(load[2h])",
        "sum_over_time(load[1h])",
        "avg_over_time(load[5h])",
        "min_over_time(load[1h])",
        "max_over_time(requests_total[2h])",
        "count_over_time(load[1h30m])",
        "first_over_time(load[1h])",
        "last_over_time(requests_total[1h])",
        "ts_of_last_over_time(load[7h])",
        "absent_over_time(load[1h])",
        "load",
        "requests_total offset 7m",
        "timestamp(requests_total)",
        "rate(requests_total[30m])",
        "resets(requests_total[29m] offset -1s)",
        "count_over_time(load[15s])",
        "quantile_over_time(0.9, load[10m])",
        "max_over_time(irate(requests_total[1m])[3h:20m])"
      })
  void function_ofLongRanges_isTheSameFromSummaries(String text) {
    for (long start : STARTS) {
      for (EvaluationSteps steps :
          List.of(
              EvaluationSteps.at(start + 20 * HOUR),
              EvaluationSteps.between(start, start + 48 * HOUR, HOUR))) {
        ShardedSeries summarized = source();
        ShardedSeries source = source();
        SeriesSource plain = (matchers, from, to, sink) -> source.select(matchers, from, to, sink);
        PromqlResult found = evaluate(text, steps, summarized);
        PromqlResult expected = evaluate(text, steps, plain);
        requireSame(series(found), series(expected));
        assertThat(found.annotations().warnings()).isEqualTo(expected.annotations().warnings());
      }
    }
  }

  @Test
  void selector_withLongSteps_countsOnlyTheRowsNearEachStep() {
    SearchBudget budget = budget();
    EvaluationSteps steps = EvaluationSteps.between(STARTS[1], STARTS[1] + 48 * HOUR, 6 * HOUR);

    assertThat(series(evaluate("requests_total", steps, source(budget)))).hasSize(3);

    assertThat(budget.statistics().rowsMatched()).isEqualTo(3L * steps.count() * 20);
  }

  private static ShardedSeries source() {
    return source(budget());
  }

  private static ShardedSeries source(SearchBudget budget) {
    return new ShardedSeries(OneStore.metrics(STORE), new Call(TenantScope.all("t"), budget));
  }

  private static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0);
  }

  private static PromqlResult evaluate(String text, EvaluationSteps steps, SeriesSource source) {
    PromqlQuery query =
        new PromqlQuery(
            text,
            Parser.parse(text),
            steps,
            source,
            PromqlQuery.Settings.DEFAULT,
            EvaluationBudget.UNLIMITED);
    return QueryEvaluation.evaluate(query);
  }

  private static List<SeriesValues> series(PromqlResult result) {
    return ((PromqlResult.Value.Vector) result.value()).series();
  }

  private static void requireSame(List<SeriesValues> found, List<SeriesValues> expected) {
    assertThat(found).hasSameSizeAs(expected);
    for (int i = 0; i < found.size(); i++) {
      assertThat(found.get(i).labels()).isEqualTo(expected.get(i).labels());
      for (int step = 0; step < found.get(i).values().steps(); step++) {
        assertThat(found.get(i).values().isPresent(step))
            .isEqualTo(expected.get(i).values().isPresent(step));
        double value = expected.get(i).values().floatAt(step);
        assertThat(found.get(i).values().floatAt(step))
            .isCloseTo(value, within(Math.abs(value) * 1e-12 + 1e-12));
      }
    }
  }
}

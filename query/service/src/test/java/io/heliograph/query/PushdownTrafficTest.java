package io.heliograph.query;

import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static io.heliograph.query.Telemetry.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.ShardedSeries;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Rounds;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An aggregation sends a small fraction of the bytes that gathering its series does. */
class PushdownTrafficTest {

  private static final int TARGETS = Rounds.of(40, 2_000);
  private static final int SERIES_PER_TARGET = 250;
  private static final int POINTS = 20;
  private static final long INTERVAL_NANOS = 15_000_000_000L;

  @Test
  @SuppressWarnings("UnnecessaryMethodReference") // It hides the other methods of the source.
  void sumOfRatesByJob_sendsUnderOnePercentOfTheGatheredBytes(@TempDir Path directory) {
    try (ShardedFixture shards = new ShardedFixture(directory, 3)) {
      for (int target = 0; target < TARGETS; target++) {
        shards.send(1 + target % 2, Signal.METRICS, QueryFixture.TENANT, counters(target));
      }
      Shards front = shards.front().shards();

      List<SeriesValues> pushed = sums(front, source -> source);
      long pushedBytes = receivedBytes(front);
      // A plain source makes the engine gather all points.
      List<SeriesValues> gathered = sums(front, source -> source::select);
      long gatheredBytes = receivedBytes(front) - pushedBytes;

      assertThat(pushed).hasSize(3).zipSatisfy(gathered, PushdownTrafficTest::assertEqual);
      assertThat(pushedBytes).isPositive().isLessThan(gatheredBytes / 100);
    }
  }

  private static void assertEqual(SeriesValues pushed, SeriesValues gathered) {
    assertThat(pushed.labels()).isEqualTo(gathered.labels());
    for (int step = 0; step < pushed.values().steps(); step++) {
      assertThat(pushed.values().floatAt(step))
          .isCloseTo(gathered.values().floatAt(step), within(1e-6));
    }
  }

  private static MetricsData counters(int target) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (int series = 0; series < SERIES_PER_TARGET; series++) {
      KeyValue symbol = text("symbol", "S" + series);
      for (int point = 1; point <= POINTS; point++) {
        sum.addDataPointsBuilder()
            .addAttributes(symbol)
            .setTimeUnixNano(START_UNIX_NANOS + point * INTERVAL_NANOS)
            .setAsInt(100L * point + point * series % 97);
      }
    }
    Resource resource =
        Resource.newBuilder()
            .addAttributes(text("service.name", "job-" + target % 3))
            .addAttributes(text("service.instance.id", "instance-" + target))
            .build();
    return MetricsData.newBuilder()
        .addResourceMetrics(
            Telemetry.metrics(resource, Metric.newBuilder().setName("orders").setSum(sum).build()))
        .build();
  }

  private static List<SeriesValues> sums(Shards shards, UnaryOperator<SeriesSource> view) {
    String query = "sum by (job) (rate(orders_total[1m]))";
    long start = START_UNIX_NANOS / 1_000_000;
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1L << 30), System::nanoTime)) {
      SeriesSource source =
          new ShardedSeries(
              new Metrics(shards), new Call(TenantScope.all(QueryFixture.TENANT), budget));
      PromqlResult result =
          QueryEvaluation.evaluate(
              new PromqlQuery(
                  query,
                  Parser.parse(query),
                  EvaluationSteps.between(start + 60_000, start + 300_000, 30_000),
                  view.apply(source),
                  PromqlQuery.Settings.DEFAULT,
                  EvaluationBudget.UNLIMITED));
      return ((PromqlResult.Value.Vector) result.value()).series();
    }
  }

  private static long receivedBytes(Shards shards) {
    return shards.traffic().values().stream().mapToLong(shard -> shard.receivedBytes().sum()).sum();
  }
}

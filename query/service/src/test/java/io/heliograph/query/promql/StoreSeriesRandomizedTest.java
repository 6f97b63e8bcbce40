package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.MemorySeries;
import io.heliograph.promql.series.SeriesText;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Queries on the store, with its cached selections, reused buffers and parallel batches, against
 * the same queries on plain series in memory. Series appear and end between the queries.
 */
class StoreSeriesRandomizedTest {

  private static final int ROUNDS = 8;
  private static final int SAMPLES_PER_ROUND = 10;
  private static final int INTERVAL_SECONDS = 15;
  private static final int HOSTS_PER_ROUND = 150;

  private static final List<String> QUERIES =
      List.of(
          "load{zone=\"z1\"}",
          "load{host=~\"h.*7\"} * 2 > 5",
          "sum by (zone) (rate(requests_total[1m]))",
          "avg by (zone) (avg_over_time(load[5m]))",
          "max(max_over_time(rate(requests_total[1m])[3m:30s]))",
          "count by (__name__) ({zone=~\".+\"})",
          "bottomk(3, irate(requests_total{zone!=\"z0\"}[1m]))",
          "load / on (host) increase(requests_total[2m])",
          "quantile(0.9, load)",
          "arrives_later");

  private final SplittableRandom random = Seeds.random("StoreSeriesRandomizedTest");
  private final MemorySeries model = new MemorySeries();

  @Test
  void queries_whileSeriesChange_haveTheResultsOfPlainSeries() {
    try (MetricQueries stored = new MetricQueries()) {
      for (int round = 0; round < ROUNDS; round++) {
        send(stored, round);
        if (random.nextBoolean()) {
          stored.store.checkpoint();
        }
        long end = millis(secondsAgo(round + 1, 0));
        for (String query : QUERIES) {
          for (EvaluationSteps steps :
              List.of(
                  EvaluationSteps.at(end),
                  EvaluationSteps.between(end - random.nextLong(900_000), end, 45_000))) {
            requireSame(query, stored.runQuery(query, steps), expected(query, steps));
          }
        }
      }
    }
  }

  /** Every second round has new hosts, and the oldest hosts stop sending. */
  private void send(MetricQueries stored, int round) {
    List<Metric> metrics = new ArrayList<>();
    for (int host = 20 * round; host < HOSTS_PER_ROUND * (round / 2 + 2); host++) {
      metrics.add(MetricQueries.gauge("load", points("load", host, round, false)));
      metrics.add(MetricQueries.counter("requests", points("requests_total", host, round, true)));
    }
    if (round >= 3) {
      metrics.add(MetricQueries.gauge("arrives_later", points("arrives_later", 1, round, false)));
    }
    stored.send(List.of(), metrics.toArray(Metric[]::new));
  }

  private NumberDataPoint[] points(String name, int host, int round, boolean isCounter) {
    Labels labels = Labels.of(Map.of("__name__", name, "host", "h" + host, "zone", "z" + host % 3));
    List<NumberDataPoint> points = new ArrayList<>();
    for (int i = 0; i < SAMPLES_PER_ROUND; i++) {
      boolean isLate = random.nextInt(400) == 0;
      if (random.nextInt(200) > 0) {
        long secondsAgo = secondsAgo(isLate ? round - 1 : round, i);
        double value =
            random.nextDouble(10) + (isCounter ? 10.0 * (round * SAMPLES_PER_ROUND + i) : 0);
        points.add(
            MetricQueries.point(
                    0, secondsAgo, value, "host", labels.get("host"), "zone", labels.get("zone"))
                .toBuilder()
                .clearStartTimeUnixNano()
                .build());
        model.put(labels, millis(secondsAgo), new SeriesText.Value.FloatValue(value), 0);
      }
    }
    return points.toArray(NumberDataPoint[]::new);
  }

  private static long secondsAgo(int round, int sample) {
    return (long) INTERVAL_SECONDS * ((ROUNDS - round) * SAMPLES_PER_ROUND - sample);
  }

  private static long millis(long secondsAgo) {
    return MetricQueries.nanos(secondsAgo) / 1_000_000;
  }

  private List<SeriesValues> expected(String text, EvaluationSteps steps) {
    PromqlQuery query =
        new PromqlQuery(
            text,
            Parser.parse(text),
            steps,
            model,
            PromqlQuery.Settings.DEFAULT,
            EvaluationBudget.UNLIMITED);
    return ((PromqlResult.Value.Vector) QueryEvaluation.evaluate(query).value()).series();
  }

  private static void requireSame(
      String query, List<SeriesValues> found, List<SeriesValues> expected) {
    assertThat(found.stream().map(SeriesValues::labels).toList())
        .as(query)
        .isEqualTo(expected.stream().map(SeriesValues::labels).toList());
    for (int i = 0; i < found.size(); i++) {
      assertThat(rounded(found.get(i).values()))
          .as(query)
          .isEqualTo(rounded(expected.get(i).values()));
    }
  }

  /** Sums of the same series in another order may differ in the last bit. */
  private static float[] rounded(StepValues values) {
    float[] rounded = new float[values.steps()];
    for (int step = 0; step < rounded.length; step++) {
      rounded[step] = values.isFloat(step) ? (float) values.floatAt(step) : Float.MIN_VALUE;
    }
    return rounded;
  }
}

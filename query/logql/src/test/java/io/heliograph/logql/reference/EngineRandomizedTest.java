package io.heliograph.logql.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.logql.metric.MetricSearch;
import io.heliograph.logql.pipeline.LineSearch;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.logql.pipeline.MemoryLogs;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** For any query and any lines, the engine returns the same result as the reference. */
class EngineRandomizedTest {

  private static final int ROUNDS = 2_000;

  private static MemoryLogs logs(List<PlainLine> lines) {
    return new MemoryLogs(lines.stream().map(PlainLine::stored).toList());
  }

  @Test
  void lines_ofAnyQuery_equalReference() {
    SplittableRandom random = Seeds.random("lines_ofAnyQuery_equalReference");
    for (int round = 0; round < ROUNDS; round++) {
      String text = new RandomQueries(random).lines(true);
      List<PlainLine> lines = new RandomLines(random).lines(12);
      LogQuery query = Parser.parseLogQuery(text);
      boolean isNewestFirst = random.nextBoolean();
      List<LogqlEntry> expected =
          PlainPipeline.run(query, isNewestFirst ? lines.reversed() : lines).stream()
              .map(line ->
                  new LogqlEntry(
                      line.unixNanos(),
                      line.text(),
                      Labels.of(line.labels().stream),
                      Labels.of(line.labels().metadata),
                      line.labels().parsed))
              .toList();
      assertThat(
              new LineSearch(query, 0, Long.MAX_VALUE, isNewestFirst, 100)
                  .run(logs(lines), MemoryLogs.execution()))
          .as("%s of %s", text, lines)
          .isEqualTo(expected);
    }
  }

  @Test
  void numbers_ofAnyQuery_equalReference() {
    SplittableRandom random = Seeds.random("numbers_ofAnyQuery_equalReference");
    for (int round = 0; round < ROUNDS; round++) {
      String text = new RandomQueries(random).numbers(2);
      List<PlainLine> lines = new RandomLines(random).lines(20);
      MetricExpr expression = (MetricExpr) Parser.parse(text);
      long start = RandomLines.START / 1_000_000 + random.nextInt(5_000);
      EvaluationSteps steps =
          new EvaluationSteps(start, 500 + random.nextInt(9_000), 1 + random.nextInt(6));
      PromqlResult queryResult =
          new MetricSearch(text, expression, steps, 1_000).run(logs(lines), MemoryLogs.execution());
      List<SeriesValues> series = ((PromqlResult.Value.Vector) queryResult.value()).series();
      Map<LogQuery, List<PlainPipeline.Result>> passed = new HashMap<>();
      for (int step = 0; step < steps.count(); step++) {
        long nanos = (steps.start() + step * steps.interval()) * 1_000_000;
        requireClose(
            valuesAt(series, step),
            new PlainMetrics(lines, nanos, passed).evaluate(expression),
            () -> text + " at " + nanos + " of " + lines);
      }
    }
  }

  private static Map<Map<String, String>, Double> valuesAt(List<SeriesValues> series, int step) {
    Map<Map<String, String>, Double> values = new HashMap<>();
    for (SeriesValues each : series) {
      if (each.values().isPresent(step)) {
        values.put(each.labels().toMap(), each.values().floatAt(step));
      }
    }
    return values;
  }

  private static void requireClose(
      Map<Map<String, String>, Double> actual,
      Map<Map<String, String>, Double> expected,
      Supplier<String> description) {
    assertThat(actual.keySet()).as(description).isEqualTo(expected.keySet());
    expected.forEach((labels, value) -> {
      double tolerance = 1e-9 * Math.max(1, Math.abs(value));
      assertThat(Math.abs(actual.get(labels) - value))
          .as(() ->
              "%s: %s is %s, expected %s"
                  .formatted(description.get(), labels, actual.get(labels), value))
          .isLessThanOrEqualTo(tolerance);
    });
  }
}

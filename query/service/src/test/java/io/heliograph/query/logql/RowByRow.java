package io.heliograph.query.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Grouping;
import io.heliograph.storage.budget.SearchBudget;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reference for LogQL over the log index: every line, with all its labels, goes through the
 * whole pipeline in time order. It uses no index, no columns and no partial results.
 *
 * @param lines oldest first
 */
record RowByRow(List<LogLine> lines) {

  /** A line that passed, with its unwrapped value. */
  private record Passed(LogqlEntry entry, double value) {}

  private List<Passed> run(LogQuery query, List<LogLine> input) {
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1 << 28), System::nanoTime)) {
      Pipeline pipeline = Pipeline.of(query, new PipelineExecution(budget, InstantSource.system()));
      List<Passed> passed = new ArrayList<>();
      for (LogLine line : input) {
        if (pipeline.process(line)) {
          passed.add(new Passed(pipeline.entry(), pipeline.value()));
        }
      }
      return passed;
    }
  }

  List<LogqlEntry> newestFirst(String query) {
    return run(Parser.parseLogQuery(query), lines.reversed()).stream().map(Passed::entry).toList();
  }

  /** The samples by series and time of a range aggregation, which may be inside a {@code sum}. */
  Map<Map<String, String>, Map<Long, Double>> series(String query, List<Long> stepUnixNanos) {
    MetricExpr metric = (MetricExpr) Parser.parse(query);
    RangeAggregation range = metric.aggregations().values().iterator().next();
    Map<Labels, List<Passed>> bySeries = new HashMap<>();
    for (Passed line : run(range.query(), lines)) {
      bySeries
          .computeIfAbsent(labels(line.entry, range, metric), key -> new ArrayList<>())
          .add(line);
    }
    Map<Map<String, String>, Map<Long, Double>> series = new HashMap<>();
    bySeries.forEach((labels, passed) -> {
      for (long end : stepUnixNanos) {
        List<Passed> window =
            passed.stream()
                .filter(line ->
                    line.entry.unixNanos() > end - range.rangeNanos()
                        && line.entry.unixNanos() <= end)
                .toList();
        if (!window.isEmpty()) {
          series
              .computeIfAbsent(labels.toMap(), key -> new TreeMap<>())
              .put(end, value(range, window));
        }
      }
    });
    return series;
  }

  private static Labels labels(LogqlEntry entry, RangeAggregation range, MetricExpr metric) {
    Labels all = entry.stream().with(entry.metadata()).with(Labels.of(entry.parsed()));
    if (metric.tree() instanceof io.heliograph.promql.syntax.Expr.Aggregation sum) {
      return all.only(sum.grouping().orElse(Grouping.NONE).labels());
    }
    if (range.grouping().isEmpty()) {
      return all;
    }
    List<String> names = new ArrayList<>(range.grouping().get().labels());
    names.addAll(List.of(Stage.ERROR, Stage.ERROR_DETAILS));
    return all.only(names);
  }

  private static double value(RangeAggregation range, List<Passed> window) {
    double[] sorted = window.stream().mapToDouble(Passed::value).sorted().toArray();
    return switch (range.operation()) {
      case COUNT_OVER_TIME -> window.size();
      case BYTES_OVER_TIME ->
          window.stream().mapToInt(line -> line.entry.line().getBytes(UTF_8).length).sum();
      case SUM_OVER_TIME -> Arrays.stream(sorted).sum();
      case MAX_OVER_TIME -> sorted[sorted.length - 1];
      case FIRST_OVER_TIME -> window.getFirst().value;
      case LAST_OVER_TIME -> window.getLast().value;
      case QUANTILE_OVER_TIME -> (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
      default -> throw new IllegalArgumentException("no reference for " + range.operation());
    };
  }
}

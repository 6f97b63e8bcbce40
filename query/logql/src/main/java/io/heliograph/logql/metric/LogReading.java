package io.heliograph.logql.metric;

import io.heliograph.logql.pipeline.Execution;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.Stage;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Range aggregations over the same selector, for which its lines are read once. Confined to one
 * thread.
 */
final class LogReading {

  /** Lines between two looks at the clock. */
  private static final int CLOCK_INTERVAL = 1 << 10;

  private final List<RangeAggregation> aggregations = new ArrayList<>();
  private final IdentityHashMap<RangeAggregation, RangeEvaluation> evaluations =
      new IdentityHashMap<>();
  private final long start;
  private long end;
  private boolean isRead;

  /**
   * @param start first time that is read, in unix nanoseconds
   */
  LogReading(long start) {
    this.start = start;
    this.end = start;
  }

  /** Whether there is no gap between what is read and a range that begins at {@code from}. */
  boolean reaches(long from) {
    return from <= end;
  }

  /**
   * @param to the time up to which it needs lines
   */
  void add(RangeAggregation aggregation, long to) {
    aggregations.add(aggregation);
    end = Math.max(end, to);
  }

  /** The series of an aggregation. Lines are read when the first one is asked for. */
  RangeEvaluation evaluation(
      RangeAggregation aggregation, MetricSearch search, LogSource source, Execution execution) {
    if (!isRead) {
      isRead = true;
      read(search, source, execution);
    }
    return Optional.ofNullable(evaluations.get(aggregation)).orElseThrow();
  }

  /** A pipeline, and the aggregations of its lines. */
  private record Branch(Pipeline pipeline, List<RangeEvaluation> evaluations) {}

  private void read(MetricSearch search, LogSource source, Execution execution) {
    Map<String, List<RangeAggregation>> byPipeline =
        aggregations.stream().collect(Collectors.groupingBy(one -> Printer.print(one.query())));
    List<Branch> branches =
        byPipeline.values().stream().map(same -> branch(same, search, execution)).toList();
    int[] read = {0};
    source.read(
        request(aggregations.stream().map(RangeAggregation::query).toList()),
        line -> {
          if (++read[0] % CLOCK_INTERVAL == 0) {
            execution.budget().checkTime();
          }
          for (Branch branch : branches) {
            if (branch.pipeline.process(line)) {
              branch.evaluations.forEach(evaluation -> evaluation.add(line.unixNanos()));
            }
          }
          return true;
        });
  }

  private Branch branch(List<RangeAggregation> same, MetricSearch search, Execution execution) {
    var groupings = same.stream().map(RangeAggregation::grouping).toList();
    Pipeline pipeline = Pipeline.ofValues(same.getFirst().query(), groupings, execution);
    for (RangeAggregation aggregation : same) {
      evaluations.put(
          aggregation, new RangeEvaluation(aggregation, pipeline, search, execution.budget()));
    }
    return new Branch(pipeline, same.stream().map(evaluations::get).toList());
  }

  /** Asks for lines that pass the filters which all queries have. */
  private LogSource.Request request(List<LogQuery> queries) {
    LogSource.Request first = Pipeline.request(queries.getFirst(), start, end, false);
    Map<String, Stage> common = byText(first.filters());
    for (LogQuery query : queries) {
      List<Stage> filters = Pipeline.request(query, start, end, false).filters();
      common.keySet().retainAll(byText(filters).keySet());
    }
    return new LogSource.Request(first.matchers(), List.copyOf(common.values()), start, end, false);
  }

  private static Map<String, Stage> byText(List<Stage> filters) {
    Map<String, Stage> byText = new LinkedHashMap<>();
    for (Stage filter : filters) {
      LogQuery alone = new LogQuery(List.of(), List.of(filter));
      byText.put(Printer.print(alone), filter);
    }
    return byText;
  }
}

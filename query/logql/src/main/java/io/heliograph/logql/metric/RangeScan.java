package io.heliograph.logql.metric;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.math.LongMath;
import io.heliograph.logql.pipeline.FieldFilter;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.Truncation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of a metric query that runs on each store: one unordered scan for range aggregations
 * with the same selector and without {@code distinct}. Immutable.
 */
public final class RangeScan {

  /**
   * A scan in the form that another server gets.
   *
   * @param aggregations the printed range aggregations of the query, after pushdown
   */
  public record Printed(
      String query,
      EvaluationSteps steps,
      int seriesMax,
      List<String> aggregations,
      long startUnixNanos,
      long endUnixNanos,
      long sampleRows) {}

  private final MetricSearch search;

  /** The aggregations of each pipeline. */
  private final List<List<RangeAggregation>> pipelines;

  private final long start;
  private final long end;

  /**
   * @param start start of the range in Unix nanoseconds, inclusive
   * @param end end of the range, exclusive
   */
  RangeScan(MetricSearch search, List<RangeAggregation> aggregations, long start, long end) {
    this.search = search;
    this.pipelines = byPipeline(aggregations);
    this.start = start;
    this.end = end;
  }

  /** Groups aggregations by their pipeline, in the order of first appearance. */
  static List<List<RangeAggregation>> byPipeline(List<RangeAggregation> aggregations) {
    Map<String, List<RangeAggregation>> groups = new LinkedHashMap<>();
    for (RangeAggregation one : aggregations) {
      groups.computeIfAbsent(Printer.print(one.query()), _ -> new ArrayList<>()).add(one);
    }
    return List.copyOf(groups.values());
  }

  /** The aggregations, in the order of their partial results. */
  List<RangeAggregation> aggregations() {
    return pipelines.stream().flatMap(List::stream).toList();
  }

  /** The size of the sample to read; 0 for all lines. */
  public long sampleRows() {
    return search.sampleRows();
  }

  public Printed print() {
    List<String> names = aggregations().stream().map(Printer::print).toList();
    return new Printed(
        search.text(), search.steps(), search.seriesMax(), names, start, end, search.sampleRows());
  }

  /**
   * The inverse of {@link #print}.
   *
   * @throws IllegalArgumentException if the query lacks one of the aggregations
   */
  public static RangeScan parse(Printed scan) {
    if (!(Parser.parse(scan.query) instanceof MetricExpr query)) {
      throw new IllegalArgumentException("not a metric query: " + scan.query);
    }
    Pushdown pushdown = new Pushdown(query);
    var _ = pushdown.of(query.tree());
    Map<String, RangeAggregation> known = pushdown.aggregations();
    checkArgument(
        !scan.aggregations.isEmpty() && known.keySet().containsAll(scan.aggregations),
        "range aggregations: %s (expected: some of %s)",
        scan.aggregations,
        known.keySet());
    return new RangeScan(
        new MetricSearch(scan.query, query, scan.steps, scan.seriesMax, scan.sampleRows),
        scan.aggregations.stream().map(name -> requireNonNull(known.get(name))).toList(),
        scan.startUnixNanos,
        scan.endUnixNanos);
  }

  /**
   * Converts the times of the lines that a stopped scan read into the times of the exact steps. A
   * step is exact if the windows of all aggregations lie in that part. With lines from 10:00 on,
   * {@code [5m] offset 1h} is exact from the step at 11:05 on.
   */
  public Truncation coveredSteps(Truncation lines) {
    if (lines.equals(Truncation.NOTHING_COVERED)) {
      return lines;
    }
    long reachNanos =
        aggregations().stream()
            .mapToLong(one -> LongMath.saturatedAdd(one.offsetNanos(), one.rangeNanos() - 1))
            .max()
            .orElseThrow();
    return new Truncation(LongMath.saturatedAdd(lines.coveredFromUnixNanos(), reachNanos));
  }

  /** Scans the lines of one store. */
  public ScanResult run(LogSource source, PipelineExecution execution) {
    ScanPartial merged =
        source.aggregate(
            request(pipelines.stream().map(group -> group.getFirst().query()).toList()),
            () ->
                new ScanPartial(
                    pipelines.stream()
                        .map(group -> new PipelinePartial(group, search, execution))
                        .toList()));
    return new ScanResult(
        merged.pipelines().stream().flatMap(pipeline -> pipeline.partials().stream()).toList());
  }

  /** Adds the results of all stores, and returns the sum for each of the {@link #aggregations}. */
  List<RangePartial> sum(List<ScanResult> results, SearchBudget budget) {
    boolean startsWithObjects = !results.isEmpty() && !results.getFirst().isEncoded();
    List<RangePartial> sums =
        startsWithObjects
            ? results.getFirst().partials()
            : aggregations().stream().map(one -> new RangePartial(one, search, budget)).toList();
    results.stream().skip(startsWithObjects ? 1 : 0).forEach(result -> result.addTo(sums));
    return sums;
  }

  /** Builds a request with the filters that all the queries share. */
  private LogSource.Request request(List<LogQuery> queries) {
    LogSource.Request first = Pipeline.request(queries.getFirst(), start, end, false);
    Map<String, Stage> common = byText(first.filters());
    List<FieldFilter> ofFields = new ArrayList<>(first.fieldFilters());
    for (LogQuery query : queries) {
      LogSource.Request own = Pipeline.request(query, start, end, false);
      common.keySet().retainAll(byText(own.filters()).keySet());
      ofFields.retainAll(own.fieldFilters());
    }
    return new LogSource.Request(
        first.matchers(), List.copyOf(common.values()), ofFields, List.of(), start, end, false);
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

package io.heliograph.query.promql;

import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SeriesBatch;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.Parser;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Joins of the metrics load, requests and wait, with and without operands that can omit series. */
final class RandomJoins {

  private static final int STEPS = 5;

  private static final List<String> SELECTIONS =
      List.of(
          "load{$m}",
          "load{$m} offset 1m",
          "load{$m} @ end()",
          "requests_total{$m}",
          "rate(requests_total{$m}[2m])",
          "rate(load{$m}[2m])",
          "timestamp(load{$m})",
          "increase(wait_bucket{$m}[2m])",
          "wait_count{$m}",
          "wait{$m}",
          "target_info{$m}",
          "{__name__=~'load|requests_total',$m}");

  private static final List<String> OPERATIONS =
      List.of(
          "sum by ($l) ($e)",
          "max by ($j) ($e)",
          "count by ($j) ($e)",
          "sum without ($l) ($e)",
          "topk by ($j) (1, $e)",
          "topk by ($j) (2, $e)",
          "count_values by ($j) ('pod', $e)",
          "(-($e) < -30)",
          "clamp_max($e, scalar(count(load)))",
          "last_over_time(($e)[2m:30s])",
          "label_replace($e, 'pod', '7', 'zone', '')",
          "absent($e)",
          "histogram_quantile(0.5, $e)",
          "($e or load{$m})");

  private static final List<String> OPERATORS =
      List.of(
          "* $o",
          "> $o",
          "* $o group_left ()",
          "* $o group_left (aZ)",
          "< bool $o group_right ()",
          "+ $o fill (1)",
          "+ $o group_left () fill_left (1)",
          "and $o",
          "and $o",
          "unless $o",
          "or $o");

  private final SplittableRandom random;
  private final List<String> names;

  /**
   * @param series the number of series that were read
   */
  record Outcome(List<String> result, Set<String> annotations, long series) {}

  RandomJoins(SplittableRandom random, List<String> names) {
    this.random = random;
    this.names = names;
  }

  String next() {
    String joined = labels();
    String matching = oneOf(List.of("on ($j)", "on ($j)", "on ($j)", "ignoring ($l)"));
    String left = operand();
    String right = random.nextInt(20) == 0 ? left : operand();
    String join = "(%s) %s (%s)".formatted(left, oneOf(OPERATORS).replace("$o", matching), right);
    return (random.nextInt(5) == 0 ? join + " or " + right : join)
        .replace("$j", joined)
        .replace("$l", labels());
  }

  private String operand() {
    String operand = oneOf(SELECTIONS);
    for (int depth = random.nextInt(3); depth > 0; depth--) {
      String operation = oneOf(random.nextBoolean() ? OPERATIONS : OPERATIONS.subList(0, 5));
      operand = operation.replace("$e", operand).replace("$l", labels());
    }
    String matcher = "'%s'%s".formatted(oneOf(names), oneOf(List.of("='7'", "='é'", "!=''")));
    return operand.replace("$m", random.nextBoolean() ? matcher : "");
  }

  private String labels() {
    return IntStream.range(0, random.nextInt(1, 4))
        .mapToObj(_ -> '"' + (random.nextInt(20) == 0 ? "__name__" : oneOf(names)) + '"')
        .collect(Collectors.joining(","));
  }

  private String oneOf(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Lets either side of a join come first, and always appear worth filtering. */
  static SeriesSource withRandomEstimates(SeriesSource source, int seed, boolean omitsSeries) {
    SplittableRandom random = new SplittableRandom(seed);
    return new SeriesSource() {
      @Override
      public void select(
          List<LabelMatcher> matchers, long from, long to, Consumer<StoredSeries> sink) {
        source.select(matchers, from, to, sink);
      }

      @Override
      public void evaluate(
          List<LabelMatcher> matchers,
          SampleRange range,
          int steps,
          Supplier<SeriesBatch<StoredSeries>> batches) {
        source.evaluate(matchers, range, steps, batches);
      }

      @Override
      public OptionalInt estimateSeries(List<LabelMatcher> matchers, long from, long to) {
        return source.estimateSeries(matchers, from, to).stream()
            .map(_ -> 200 << (3 * random.nextInt(3)))
            .findFirst();
      }

      @Override
      public SeriesSource restrictedTo(JoinKeys keys) {
        return omitsSeries ? source.restrictedTo(keys) : source;
      }
    };
  }

  static Outcome evaluate(String text, SeriesSource source) {
    long end = MetricQueries.nanos(0) / 1_000_000;
    PromqlQuery query =
        new PromqlQuery(
            text,
            Parser.parse(text),
            EvaluationSteps.between(end - (STEPS - 1) * 60_000, end, 60_000),
            source,
            PromqlQuery.Settings.DEFAULT,
            EvaluationBudget.UNLIMITED);
    try {
      PromqlResult result = QueryEvaluation.evaluate(query);
      Set<String> annotations = new TreeSet<>(result.annotations().infos());
      annotations.addAll(result.annotations().warnings());
      List<String> lines = new ArrayList<>();
      ((PromqlResult.Value.Vector) result.value()).series().forEach(one -> lines.add(text(one)));
      return new Outcome(lines, annotations, result.statistics().seriesSelected());
    } catch (EvaluationException e) {
      return new Outcome(List.of(e.toString()), Set.of(), 0);
    }
  }

  /** Omitted series move the boundaries of batches, and thus the last bit of a sum. */
  private static String text(SeriesValues series) {
    return series.labels()
        + IntStream.range(0, STEPS)
            .mapToObj(step ->
                series.values().isHistogram(step)
                    ? series.values().histogramAt(step).toString()
                    : series.values().isFloat(step)
                        ? "" + (float) series.values().floatAt(step)
                        : "_")
            .collect(Collectors.joining(" "));
  }
}

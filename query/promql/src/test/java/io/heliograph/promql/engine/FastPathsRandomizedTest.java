package io.heliograph.promql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.BucketCounts;
import io.heliograph.promql.histogram.BucketSchema;
import io.heliograph.promql.histogram.CompensatedSum;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.ZeroBucket;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Range kernels against the step-by-step evaluation, and aggregations in batches against a plain
 * loop over all series.
 */
class FastPathsRandomizedTest {

  private static final int SAMPLES = 120;
  private static final long INTERVAL = 15_000;
  private static final long FIRST = 1_000_000;
  private static final double[] SPECIAL = {
    Double.NaN,
    Double.POSITIVE_INFINITY,
    Double.NEGATIVE_INFINITY,
    -0.0,
    1e300,
    1e-30,
    Staleness.MARKER
  };

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Generated(Labels labels, long[] times, double[] values, long start) {

    /** Kernels accept only series with one start time, so the other form is the reference. */
    StoredSeries stored(boolean hasOneStart) {
      long[] starts = new long[times.length];
      Arrays.fill(starts, start);
      return new StoredSeries(
          labels,
          hasOneStart
              ? new FloatSamples(times, values, start)
              : new FloatSamples(times, values, starts),
          HistogramSamples.NONE);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rate(%s)",
        "increase(%s)",
        "delta(%s)",
        "irate(%s)",
        "idelta(%s)",
        "changes(%s)",
        "resets(%s)",
        "min_over_time(%s)",
        "max_over_time(%s)",
        "sum_over_time(%s)",
        "avg_over_time(%s)",
        "deriv(%s)",
        "predict_linear(%s, time() / 7)",
        "quantile_over_time(time() / 5000, %s)"
      })
  @Tag("slow")
  void kernel_hasTheBitsAndStatisticsOfTheStepByStepEvaluation(String function) {
    SplittableRandom random = Seeds.random(function);
    for (int round = 0; round < 15; round++) {
      List<Generated> series = series(random, 20);
      String query =
          function.replace(
              "%s", "m[%ds] offset %ds".formatted(random.nextInt(10, 700), random.nextInt(1, 60)));
      EvaluationSteps steps = steps(random);

      PromqlResult found = evaluate(query, steps, series, true);
      PromqlResult expected = evaluate(query, steps, series, false);

      assertThat(values(found)).as(query).isEqualTo(values(expected));
      assertThat(found.statistics().samplesPerStep())
          .isEqualTo(expected.statistics().samplesPerStep());
      assertThat(found.annotations().infos()).isEqualTo(expected.annotations().infos());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sum", "avg", "min", "max", "count"})
  void aggregation_inBatches_isThatOfAllSeries(String aggregator) {
    SplittableRandom random = Seeds.random(aggregator);
    for (int round = 0; round < 5; round++) {
      List<Generated> series = series(random, 300);
      EvaluationSteps steps = steps(random);

      List<SeriesValues> groups =
          vector(evaluate(aggregator + " by (group) (m)", steps, series, true));

      for (SeriesValues group : groups) {
        List<Generated> members =
            series.stream()
                .filter(one -> one.labels.get("group").equals(group.labels().get("group")))
                .toList();
        for (int step = 0; step < steps.count(); step++) {
          long time = steps.time(step);
          double[] present =
              members.stream()
                  .mapToDouble(one -> latest(one, time))
                  .filter(value -> !Staleness.isMarker(value))
                  .toArray();
          assertThat(group.values().isPresent(step)).isEqualTo(present.length > 0);
          if (present.length > 0) {
            requireClose(group.values().floatAt(step), reference(aggregator, present));
          }
        }
      }
      assertThat(groups).hasSize(7);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"m", "8 * rate(m[1m])", "sum by (id) (m)", "m / on (id) last_over_time(m[1m])"})
  void shortLivedSeries_hasValuesOnlyForItsOwnSteps(String query) {
    long[] times = {5_000 * INTERVAL, 5_001 * INTERVAL};
    var pod = new Generated(Labels.of("__name__", "m"), times, new double[] {1, 2}, 0);
    EvaluationSteps steps = EvaluationSteps.between(0, 10_000 * INTERVAL, INTERVAL);

    StepValues values = vector(evaluate(query, steps, List.of(pod), true)).getFirst().values();

    assertThat(values.isFloat(5_001)).isTrue();
    assertThat(values.sizeBytes()).isLessThan(300);
  }

  /** A range query keeps resets and changes between its steps, which an instant query cannot. */
  @ParameterizedTest
  @ValueSource(strings = {"rate(%s)", "delta(%s)", "irate(%s)", "increase(%s anchored)"})
  void histogramFunction_equalsTheInstantQueryAtEachStep(String function) {
    SplittableRandom random = Seeds.random(function);
    for (int round = 0; round < 3; round++) {
      StoredSeries series = histograms(random);
      SeriesSource source = (_, _, _, sink) -> sink.accept(series);
      String query = function.replace("%s", "m[%ds]".formatted(random.nextInt(40, 300)));
      EvaluationSteps steps =
          EvaluationSteps.between(FIRST, FIRST + 40 * INTERVAL, random.nextLong(3_000, 9_000));

      StepValues found = vector(evaluate(query, steps, source)).getFirst().values();

      for (int step = 0; step < steps.count(); step++) {
        assertThat(found.isHistogram(step) ? List.of(found.histogramAt(step)) : List.of())
            .as("%s at step %d", query, step)
            .isEqualTo(
                vector(evaluate(query, EvaluationSteps.at(steps.time(step)), source)).stream()
                    .map(one -> one.values().histogramAt(0))
                    .toList());
      }
    }
  }

  /** In some resets, only a bucket decreases and the count does not. */
  private static StoredSeries histograms(SplittableRandom random) {
    List<FloatHistogram> values = new ArrayList<>();
    double[] counts = new double[3];
    for (int i = 0; i < SAMPLES; i++) {
      Arrays.setAll(counts, at -> random.nextInt(20) == 0 ? 0 : counts[at] + random.nextInt(50));
      double count = DoubleStream.of(counts).sum();
      values.add(
          new FloatHistogram(
              BucketSchema.custom(1, 2),
              ZeroBucket.NONE,
              BucketCounts.NONE,
              new BucketCounts(0, counts),
              count,
              count / 3,
              CounterResetHint.UNKNOWN));
    }
    return new StoredSeries(
        Labels.of("__name__", "m"),
        FloatSamples.NONE,
        new HistogramSamples(times(random), values, new long[SAMPLES]));
  }

  @Test
  void topk_ordersByValueThenByLabels() {
    SplittableRandom random = Seeds.random("topk");
    for (int round = 0; round < 30; round++) {
      List<Generated> series = series(random, 40);
      long time = FIRST + random.nextLong(SAMPLES * INTERVAL);
      int most = random.nextInt(1, 45);

      List<SeriesValues> found =
          vector(evaluate("topk(" + most + ", m)", EvaluationSteps.at(time), series, true));

      assertThat(found.stream().map(SeriesValues::labels).toList())
          .isEqualTo(
              series.stream()
                  .filter(one -> !Staleness.isMarker(latest(one, time)))
                  .sorted(
                      Comparator.<Generated>comparingDouble(one -> -latest(one, time))
                          .thenComparing(Generated::labels))
                  .limit(most)
                  .map(Generated::labels)
                  .toList());
    }
  }

  private static void requireClose(double found, double expected) {
    if (Double.compare(found, expected) != 0) {
      assertThat(Math.abs(found - expected)).isLessThanOrEqualTo(2 * Math.ulp(expected));
    }
  }

  private static double latest(Generated series, long time) {
    double latest = Staleness.MARKER;
    for (int i = 0; i < series.times.length && series.times[i] <= time; i++) {
      if (series.times[i] > time - PromqlQuery.Settings.DEFAULT.lookbackMillis()) {
        latest = series.values[i];
      }
    }
    return latest;
  }

  private static double reference(String aggregator, double[] values) {
    CompensatedSum sum = new CompensatedSum();
    DoubleStream.of(values).forEach(sum::add);
    DoubleStream numbers = DoubleStream.of(values).filter(value -> !Double.isNaN(value));
    return switch (aggregator) {
      case "sum" -> sum.value();
      case "avg" -> sum.dividedBy(values.length);
      case "min" -> numbers.min().orElse(Double.NaN);
      case "max" -> numbers.max().orElse(Double.NaN);
      default -> values.length;
    };
  }

  private static EvaluationSteps steps(SplittableRandom random) {
    long start = FIRST + random.nextLong(SAMPLES * INTERVAL / 2);
    return random.nextInt(5) == 0
        ? EvaluationSteps.at(start)
        : EvaluationSteps.between(
            start, start + SAMPLES * INTERVAL * 3 / 4, random.nextLong(10_000, 120_000));
  }

  /** Runs of series share their times, as those of one target do. */
  private static List<Generated> series(SplittableRandom random, int count) {
    List<Generated> series = new ArrayList<>();
    long[] times = times(random);
    for (int i = 0; i < count; i++) {
      times = random.nextInt(3) == 0 ? lifetime(random) : times;
      Labels labels = Labels.of(Map.of("__name__", "m", "id", "s" + i, "group", "g" + i % 7));
      long start = random.nextBoolean() ? 0 : times[0] - random.nextLong(1, 100_000);
      series.add(new Generated(labels, times, values(random, times.length), start));
    }
    return series;
  }

  /** Half of the series start late and end early, as those of pods do. */
  private static long[] lifetime(SplittableRandom random) {
    long[] times = times(random);
    int from = random.nextInt(SAMPLES);
    return random.nextBoolean()
        ? times
        : Arrays.copyOfRange(times, from, random.nextInt(from, SAMPLES) + 1);
  }

  private static long[] times(SplittableRandom random) {
    long[] times = new long[SAMPLES];
    times[0] = FIRST + random.nextLong(INTERVAL);
    for (int i = 1; i < SAMPLES; i++) {
      times[i] = times[i - 1] + INTERVAL + random.nextLong(random.nextInt(40) == 0 ? 600_000 : 50);
    }
    return times;
  }

  private static double[] values(SplittableRandom random, int count) {
    boolean isCounter = random.nextBoolean();
    boolean hasSpecial = random.nextInt(4) == 0;
    double[] values = new double[count];
    double total = random.nextInt(100);
    for (int i = 0; i < count; i++) {
      total = (random.nextInt(80) == 0 ? 0 : total) + random.nextInt(300) / 100.0;
      values[i] = isCounter ? total : random.nextInt(-20, 20) / 10.0;
      if (hasSpecial && random.nextInt(15) == 0) {
        values[i] = SPECIAL[random.nextInt(SPECIAL.length)];
      }
    }
    return values;
  }

  private static PromqlResult evaluate(
      String query, EvaluationSteps steps, List<Generated> series, boolean hasOneStart) {
    SeriesSource source =
        (_, _, _, sink) -> series.forEach(one -> sink.accept(one.stored(hasOneStart)));
    return evaluate(query, steps, source);
  }

  private static PromqlResult evaluate(String query, EvaluationSteps steps, SeriesSource source) {
    return QueryEvaluation.evaluate(
        new PromqlQuery(
            query,
            Parser.parse(query),
            steps,
            source,
            PromqlQuery.Settings.DEFAULT,
            EvaluationBudget.UNLIMITED));
  }

  private static List<SeriesValues> vector(PromqlResult queryResult) {
    return ((PromqlResult.Value.Vector) queryResult.value()).series();
  }

  private static Map<Labels, List<String>> values(PromqlResult queryResult) {
    Map<Labels, List<String>> byLabels = new TreeMap<>();
    for (SeriesValues series : vector(queryResult)) {
      StepValues values = series.values();
      byLabels.put(
          series.labels(),
          IntStream.range(0, values.steps())
              .mapToObj(step -> values.isFloat(step) ? Double.toString(values.floatAt(step)) : "-")
              .toList());
    }
    return byLabels;
  }
}

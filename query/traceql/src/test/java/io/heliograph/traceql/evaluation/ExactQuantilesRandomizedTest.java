package io.heliograph.traceql.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.traceql.metrics.ExactQuantiles;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SeriesAccumulator;
import io.heliograph.traceql.metrics.SpanMetricSeries;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.reference.ReferenceSpan;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpanKind;
import io.heliograph.traceql.syntax.SpanStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares exact quantiles with a sort of the values, with so little memory that buckets split. */
class ExactQuantilesRandomizedTest {

  private static final MetricSteps STEPS = new MetricSteps(0, 10, 2);
  private static final List<Integer> PER_100_000 =
      List.of(0, 7_000, 50_000, 50_100, 99_000, 99_999, 100_000);
  private static final SpanSeriesQuery QUERY =
      compile("{ } | quantile_over_time(span.x, 0, .07, .5, .501, .99, .99999, 1) by (name)");

  private final SplittableRandom random = Seeds.random("ExactQuantilesRandomizedTest");
  private final SearchBudget budget = TestBudgets.unlimited();
  private int passes;
  private long passBytesMax;

  private static SpanSeriesQuery compile(String text) {
    return SpanSeriesQuery.compile((Query.Metrics) Parser.parse(text), STEPS, 1);
  }

  @Test
  @Tag("slow")
  void quantiles_ofAwkwardValues_areThoseOfASort() {
    int passesMax = 0;
    for (int round = 0; round < Rounds.of(40, 1_000); round++) {
      List<Supplier<FieldValue>> kinds = List.of(values(), values());
      List<List<ReferenceSpan>> pages =
          Stream.generate(() -> spans(250, kinds.get(random.nextInt(2)))).limit(5).toList();
      List<ReferenceSpan> all = pages.stream().flatMap(List::stream).toList();
      List<MemorySpanTable> tables = pages.stream().map(this::table).toList();
      ExactQuantiles quantiles =
          new ExactQuantiles(
              scan(() -> QUERY.accumulator(budget), tables), budget, 1L << random.nextInt(13));

      List<SpanMetricSeries> series = finish(QUERY, quantiles, tables);

      assertThat(series).hasSize(2 * PER_100_000.size());
      for (int i = 0; i < series.size(); i++) {
        for (int step = 0; step < STEPS.count(); step++) {
          double[] sorted = sorted(all, i < PER_100_000.size() ? "a" : "b", step);
          int rank = Math.ceilDiv(PER_100_000.get(i % PER_100_000.size()) * sorted.length, 100_000);
          assertThat(series.get(i).values()[step]).isEqualTo(sorted[Math.max(0, rank - 1)] + 0.0);
          assertThat(series.get(i).valueCounts()[step]).isEqualTo(sorted.length);
        }
      }
      passesMax = Math.max(passesMax, passes);
    }
    assertThat(passesMax).as("passes after the first").isGreaterThan(1);
  }

  /** The long form has 100 million values, all in one bucket. */
  @Test
  @Tag("slow")
  void memory_ofManyNearlyEqualValues_isBounded() {
    int copies = Rounds.of(5_000, 100_000);
    List<ReferenceSpan> spans =
        IntStream.range(0, 1_000)
            .mapToObj(i -> span("a", 1, new FieldValue.Real(0.1 + i * Math.ulp(0.1))))
            .toList();
    List<MemorySpanTable> tables = Collections.nCopies(copies, table(spans));
    SpanSeriesQuery query = compile("{ } | quantile_over_time(span.x, .99)");
    ExactQuantiles quantiles =
        new ExactQuantiles(scan(() -> query.accumulator(budget), tables), budget);

    List<SpanMetricSeries> series = finish(query, quantiles, tables);

    assertThat(series.getFirst().values()[0]).isEqualTo(0.1 + 989 * Math.ulp(0.1));
    assertThat(passes).isLessThanOrEqualTo(2);
    assertThat(passBytesMax).isLessThan(12L << 20);
  }

  @Test
  @Tag("slow")
  void intervals_needALaterPass_onlyIfTheirValuesDoNotFit() {
    SpanSeriesQuery query =
        compile(
            "{ } | interval(start({ }), end({ })) | quantile_over_time(span.x, .5) with (exact=true)");
    List<MemorySpanTable> tables = Collections.nCopies(30, table(numbered(10_001)));

    for (long limit : List.of(1L << 30, 16L << 20)) {
      SearchBudget limited =
          new SearchBudget(
              new SearchBudget.Limits(Duration.ofDays(1), Long.MAX_VALUE, limit),
              new MemoryBudget(limit),
              () -> 0);
      ExactQuantiles quantiles =
          new ExactQuantiles(scan(() -> query.accumulator(limited), tables), limited);

      assertThat(finish(query, quantiles, tables).getFirst().values()[0]).isEqualTo(5_000);
      assertThat(passes == 0).isEqualTo(limit == 1L << 30);
    }
  }

  private List<ReferenceSpan> numbered(int count) {
    return IntStream.range(0, count).mapToObj(i -> span("a", 1, new FieldValue.Int(i))).toList();
  }

  @Test
  void pass_overOtherSpans_isRejected() {
    SpanSeriesQuery query = compile("{ } | quantile_over_time(span.x, .5)");
    List<MemorySpanTable> before = tables(10, 20, 30);

    for (var after : List.of(tables(20, 30), tables(10, 30), tables(10, 20), tables(20, 30, 40))) {
      ExactQuantiles quantiles =
          new ExactQuantiles(scan(() -> query.accumulator(budget), before), budget);

      assertThat(quantiles.narrow(scan(query.accumulators(quantiles.plan(), budget), after)))
          .isFalse();
    }
  }

  @Test
  void operators_applyToExactQuantiles_andKeepTheirCounts() {
    SpanSeriesQuery query =
        compile("({ } | quantile_over_time(span.x, .5)) / ({ } | count_over_time()) | topk(1) > 1");
    List<MemorySpanTable> tables = tables(10, 21, 30);
    ExactQuantiles quantiles =
        new ExactQuantiles(scan(() -> query.accumulator(budget), tables), budget);

    SpanMetricSeries series = finish(query, quantiles, tables).getFirst();

    assertThat(series.values()).containsExactly(7, Double.NaN);
    assertThat(series.valueCounts()).containsExactly(3, 0);
  }

  private List<SpanMetricSeries> finish(
      SpanSeriesQuery query, ExactQuantiles quantiles, List<MemorySpanTable> tables) {
    for (passes = 0; !quantiles.isDone(); passes++) {
      long before = budget.reservedBytes();
      SeriesAccumulator pass = scan(query.accumulators(quantiles.plan(), budget), tables);
      passBytesMax = Math.max(passBytesMax, budget.reservedBytes() - before);
      assertThat(quantiles.narrow(pass)).isTrue();
    }
    return quantiles.series();
  }

  /** Divides the tables among two workers and another server. */
  private SeriesAccumulator scan(Supplier<SeriesAccumulator> empty, List<MemorySpanTable> tables) {
    List<SeriesAccumulator> parts = Stream.generate(empty).limit(3).toList();
    tables.forEach(table -> parts.get(random.nextInt(3)).add(table, RowSet.all(table.rowCount())));
    ByteOutput remote = new ByteOutput(16);
    parts.get(2).encode(remote);
    parts.getFirst().merge(parts.get(1));
    parts.getFirst().merge(new ByteInput(remote.toByteArray()));
    return parts.getFirst();
  }

  private Supplier<FieldValue> values() {
    int sign = random.nextBoolean() ? 1 : -1;
    List<Double> special =
        List.of(0.0, Double.NaN, Double.MIN_VALUE, Double.MAX_VALUE, Double.POSITIVE_INFINITY, 8.0);
    return switch (random.nextInt(8)) {
      case 0 -> () -> new FieldValue.Int(sign * random.nextLong(20_000, 20_100));
      case 1 -> () -> new FieldValue.Int(sign * random.nextLong(1L << 60, (1L << 60) + 50_000));
      case 2 -> () -> new FieldValue.Int(random.nextLong(-2, 3));
      case 3 -> () -> new FieldValue.Real(sign * 0.1);
      case 4 -> () -> new FieldValue.Real(sign * (8 + random.nextInt(-2, 3) * Math.ulp(4.0)));
      case 5 -> () -> new FieldValue.Real(sign * (1 + Math.scalb(1.0, -random.nextInt(4, 52))));
      case 6 -> () -> new FieldValue.Real(Double.longBitsToDouble(random.nextLong()));
      default -> () -> new FieldValue.Real(sign * special.get(random.nextInt(special.size())));
    };
  }

  private static double[] sorted(List<ReferenceSpan> spans, String name, int step) {
    return spans.stream()
        .filter(span -> span.name().equals(name) && (span.startUnixNanos() - 1) / 10 == step)
        .mapToDouble(span -> span.attributes().getFirst().value().toDouble())
        .filter(value -> !Double.isNaN(value))
        .sorted()
        .toArray();
  }

  private List<ReferenceSpan> spans(int count, Supplier<FieldValue> values) {
    return Stream.generate(
            () -> span(random.nextBoolean() ? "a" : "b", random.nextInt(1, 23), values.get()))
        .limit(count)
        .toList();
  }

  private List<MemorySpanTable> tables(int... values) {
    return IntStream.of(values)
        .mapToObj(value -> table(List.of(span("a", 1, new FieldValue.Int(value)))))
        .toList();
  }

  private MemorySpanTable table(List<ReferenceSpan> spans) {
    List<List<MemorySpanTable.Row>> traces = new ArrayList<>();
    spans.forEach(span -> traces.add(List.of(new MemorySpanTable.Row(span, true))));
    return new MemorySpanTable(traces, true);
  }

  private ReferenceSpan span(String name, long startUnixNanos, FieldValue value) {
    return new ReferenceSpan(
        0,
        "%032x".formatted(random.nextLong()),
        1,
        0,
        name,
        SpanKind.SERVER,
        SpanStatus.OK,
        "",
        startUnixNanos,
        1,
        List.of(new ReferenceSpan.Attribute("x", value)),
        List.of(),
        new ReferenceSpan.Scope("", "", List.of()),
        List.of(),
        List.of());
  }
}

package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.TENANT;
import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.nanos;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.SeriesRule;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retention rules with real selectors, from the decision to the results and their warnings. */
class SeriesThinnerTest {

  private static final long OLD_SECONDS = Duration.ofDays(3).toSeconds();
  private static final long OLD_DAY = Windows.dayOf(nanos(OLD_SECONDS));
  private static final long OTHER_DAY = OLD_DAY + Windows.DAY_NANOS;
  private static final String ALL = "{__name__=~\".+\", __name__!=\"target_info\"}";

  private static final List<String> MATCHERS =
      List.of(
          "__name__=\"queue_size\"",
          "__name__=~\".*_total\"",
          "__name__=~\"queue_size|load\"",
          "job=\"a\"",
          "job=~\"a|b\"",
          "job!=\"c\"",
          "zone=\"z1\"",
          "zone!~\"z[01]\"",
          "zone=\"\"");

  private MetricQueries stored = new MetricQueries();

  @AfterEach
  void close() {
    stored.close();
  }

  @Test
  @Tag("slow")
  void randomRules_leaveTheSeriesOfAPlainEvaluation_andEveryLossHasAWarning() {
    SplittableRandom random = Seeds.random("SeriesThinnerTest");
    for (int round = 0; round < Rounds.of(15, 1_000); round++) {
      stored.close();
      stored = new MetricQueries();
      fill();
      List<Labels> before = select(ALL, OLD_DAY, call());
      List<Labels> expected = before;
      for (int stage = 0; stage < 2; stage++) {
        SeriesRules rules =
            new SeriesRules(rules(random), rules(random), random.nextBoolean(), false);
        long count = expected.size();
        expected = expected.stream().filter(series -> isKept(series, rules)).toList();
        assertThat(preview(rules).seriesCount()).isEqualTo(count - expected.size());
        thin(rules);
      }
      assertThat(select(ALL, OLD_DAY, call())).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(select(ALL, OTHER_DAY, call())).containsExactlyInAnyOrderElementsOf(before);
      for (int i = 0; i < 10; i++) {
        String query = selector(random);
        Call call = call();
        long found = select(query, OLD_DAY, call).size();
        if (found < before.stream().filter(series -> matches(query, series)).count()) {
          assertThat(call.budget().thinned()).as(query).isNotEmpty();
        }
      }
    }
  }

  private static List<SeriesRule> rules(SplittableRandom random) {
    return Stream.generate(() -> new SeriesRule(selector(random), random.nextInt(4) == 0 ? 0.5 : 1))
        .limit(random.nextInt(3))
        .toList();
  }

  private static String selector(SplittableRandom random) {
    return "{job=~\".+\", %s, %s}"
        .formatted(
            MATCHERS.get(random.nextInt(MATCHERS.size())),
            MATCHERS.get(random.nextInt(3, MATCHERS.size())));
  }

  private static boolean isKept(Labels series, SeriesRules rules) {
    return matches(rules.kept(), series)
        || !(rules.removesUnmatched() || matches(rules.expired(), series));
  }

  private static boolean matches(List<SeriesRule> rules, Labels series) {
    boolean isSampled = series.without(List.of("__name__")).stableHash() >= 0;
    return rules.stream()
        .anyMatch(
            rule -> matches(rule.selector(), series) && (rule.sampleRate() == 1 || isSampled));
  }

  private static boolean matches(String selector, Labels series) {
    return new SeriesMatcher(Parser.parseSelector(selector).matchers()).matches(series);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          # kept; expired; whether the retention has ended; query; whether it warns
          ;                    queue_size;     false; queue_size;              true
          ;                    queue_size;     false; {"queue.size"};          true
          ;                    {"queue.size"}; false; queue_size;              true
          ;                    queue_size;     false; load;                    false
          ;                    queue_size;     false; target_info;             false
          ;                    {job="a"};      false; load;                    true
          ;                    {job="a"};      false; load{job=~"b|c"};        false
          ;                    {job="a"};      false; load{job!="a"};          false
          ;                    {job="absent"}; false; load;                    false
          load;                ;               true;  load{job="a"};           false
          load;                ;               true;  queue_size;              true
          load;                ;               true;  absent_metric;           false
          {job=~"a|b"};        ;               true;  load{job="a"};           false
          {job=~"a|b"};        ;               true;  load;                    true
          {job=~"a|b"};        ;               true;  target_info;             true
          """)
  void query_overAThinnedDay_warnsOnlyIfItCanMatchRemovedSeries(
      String kept, String expired, boolean removesUnmatched, String query, boolean warns) {
    fill();
    thin(new SeriesRules(rules(kept), rules(expired), removesUnmatched, false));
    Call thinned = call();
    Call other = call();

    var _ = select(query, OLD_DAY, thinned);
    var _ = select(query, OTHER_DAY, other);

    assertThat(thinned.budget().thinned()).hasSize(warns ? 1 : 0);
    assertThat(other.budget().thinned()).isEmpty();
  }

  @Test
  void selectorOfATeamsSlo_overAThinnedDay_warnsOnlyOutsideThatTeam() {
    String selector = "{__name__=\"load\"}";
    ServiceScope team = ServiceScope.of(List.of("shop"), List.of("a"));
    fill();
    thin(new SeriesRules(rules(SeriesThinner.restrict(selector, team)), List.of(), true, false));
    Call own = new Call(new TenantScope(TENANT, team), call().budget());
    Call all = call();

    assertThat(select(selector, OLD_DAY, own))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(select(selector, OLD_DAY, all));
    assertThat(own.budget().thinned()).isEmpty();
    assertThat(all.budget().thinned()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          # kept; expired; whether the histogram remains
          ;                       latency_bucket;             true
          ;                       {job="a", le!="+Inf"};      true
          ;                       latency;                    false
          ;                       {__name__=~"latency_.+"};   false
          latency_bucket{le="1"}; {job="a"};                  true
          """)
  void histogram_isRemovedOnlyIfAllItsPartsHaveExpired(
      String kept, String expired, boolean remains) {
    HistogramDataPoint.Builder point =
        HistogramDataPoint.newBuilder()
            .setTimeUnixNano(nanos(OLD_SECONDS))
            .setCount(1)
            .addExplicitBounds(1)
            .addAllBucketCounts(List.of(1L, 0L));
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
            .addDataPoints(point);
    stored.send(
        attributes("service.name", "a"),
        Metric.newBuilder().setName("latency").setHistogram(histogram).build());

    thin(new SeriesRules(rules(kept), rules(expired), false, false));

    assertThat(select("latency_count", OLD_DAY, call())).hasSize(remains ? 1 : 0);
  }

  @Test
  void broadRule_sparesSpanMetrics_andExemplarsWhileTracesAreKept() {
    NumberDataPoint point = MetricQueries.point(OLD_SECONDS, OLD_SECONDS, 1);
    Exemplar.Builder exemplar =
        Exemplar.newBuilder().setTimeUnixNano(nanos(OLD_SECONDS)).setAsDouble(1);
    stored.send(
        List.of(),
        MetricQueries.gauge("plain", point),
        MetricQueries.gauge("linked", point.toBuilder().addExemplars(exemplar).build()));
    stored.send(
        List.of(),
        InstrumentationScope.newBuilder().setName("heliograph.spanmetrics").build(),
        MetricQueries.gauge("traces_spanmetrics_log_duration", point));
    stored.store.checkpoint();

    thin(new SeriesRules(List.of(), rules(""), false, true));
    assertThat(select(ALL, OLD_DAY, call()).stream().map(Labels::metricName))
        .containsExactlyInAnyOrder("linked", "traces_spanmetrics_log_duration");

    thin(new SeriesRules(List.of(), rules(""), false, false));
    assertThat(select(ALL, OLD_DAY, call()).stream().map(Labels::metricName))
        .containsExactly("traces_spanmetrics_log_duration");
  }

  @Test
  void sample_keepsAllMetricsOfALabelSetOrNone() {
    fill();
    thin(new SeriesRules(List.of(new SeriesRule("", 0.5)), List.of(), true, false));

    assertThat(
            select(ALL, OLD_DAY, call()).stream()
                .collect(groupingBy(series -> series.without(List.of("__name__"))))
                .values())
        .hasSizeBetween(2, 10)
        .allMatch(metrics -> metrics.size() == 3);
  }

  private static List<SeriesRule> rules(String... selectors) {
    return Arrays.stream(selectors)
        .filter(selector -> selector != null)
        .map(selector -> new SeriesRule(selector, 1))
        .toList();
  }

  /** Three metrics with twelve label sets, on two days. */
  private void fill() {
    for (String job : List.of("a", "b", "c")) {
      for (String zone : List.of("z0", "z1", "z2", "")) {
        String[] labels = zone.isEmpty() ? new String[0] : new String[] {"zone", zone};
        NumberDataPoint[] points = {
          MetricQueries.point(OLD_SECONDS + 1, OLD_SECONDS, 1, labels),
          MetricQueries.point(OLD_SECONDS + 1, Duration.ofDays(2).toSeconds(), 2, labels)
        };
        stored.send(
            attributes("service.name", job),
            MetricQueries.gauge("queue.size", points),
            MetricQueries.gauge("load", points),
            MetricQueries.counter("requests", points));
      }
    }
    seal();
  }

  private void seal() {
    stored.apply(TimeFrames.frame(Instant.EPOCH.plusNanos(nanos(-7_200))));
    stored.store.checkpoint();
  }

  private SeriesThinner.Removal preview(SeriesRules rules) {
    return SeriesThinner.preview(
        metrics().shards().local(), call(), new TimeRange(0, OTHER_DAY), rules);
  }

  private void thin(SeriesRules rules) {
    stored.apply(
        SeriesThinner.decide(metrics().shards().local(), call(), OLD_DAY, rules)
            .orElseThrow()
            .frame(nanos(-7_200)));
    stored.store.checkpoint();
  }

  private List<Labels> select(String selector, long day, Call call) {
    List<Labels> found = new ArrayList<>();
    long from = day / 1_000_000;
    new ShardedSeries(metrics(), call)
        .select(
            Parser.parseSelector(selector).matchers(),
            from,
            from + Duration.ofDays(1).toMillis() - 1,
            series -> found.add(series.labels()));
    return found;
  }

  private Metrics metrics() {
    return OneStore.metrics(stored.store);
  }

  private static Call call() {
    return new Call(
        TenantScope.all(TENANT), SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
  }
}

package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.Selection;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.series.KeptLabels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SeriesBatch;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Labels that are read from bytes against {@link SeriesNaming}, and queries that keep few labels
 * against the same queries with all labels. The few keys and values collide in every way.
 */
class KeptLabelsRandomizedTest {

  private static final List<String> POINT_KEYS =
      List.of("a.b", "a_b", "aZ", "pod", "zone", "job", "le", "__name__");
  private static final List<String> RESOURCE_KEYS =
      List.of("service.name", "service.instance.id", "a.b", "zone", "host.name", "job");
  private static final List<String> NAMES =
      List.of("a.b", "a_b", "pod", "zone", "job", "le", "host_name", "otel_scope_name");

  private static final List<String> QUERIES =
      List.of(
          "sum by (%s) (rate(requests_total[2m]) * 3)",
          "avg without (%s) (abs(load))",
          "count by (%s) ({__name__=~'load|requests_total|wait_count'})",
          "stddev by (%s) ({__name__=~'load|requests_total'})",
          "sum by (%s) (increase(wait_bucket[2m]))",
          "sum(load unless on (%s) requests_total > 50)",
          "sum(load * on (%s) requests_total)",
          "sum by (%s) (label_replace(load, 'aZ', '', '', ''))",
          "sum(topk by (%s) (1, load))",
          "sum without (%s) (load) / on () group_left sum(load)");

  private final SplittableRandom random = Seeds.random("KeptLabelsRandomizedTest");

  @Test
  void labelsAndHashes_ofRandomSeries_equalThoseOfTheirNaming() {
    try (MetricQueries stored = filled();
        SeriesScan scan =
            stored.store.scanSeries(
                TenantScope.all(MetricQueries.TENANT), 0, Long.MAX_VALUE, budget())) {
      Selection all = scan.select(SeriesSelector.of(Filter.ALL));
      for (int round = 0; round < 20; round++) {
        KeptLabels kept = new KeptLabels(names(), random.nextBoolean(), false);
        LabelRequest request = LabelRequest.of(SampleRange.of(0, 1).with(names()).keeping(kept));
        LabeledSeries found =
            SeriesLabeler.label(all, new StoreSelector(List.of()), request, budget());
        for (int i = 0; i < all.size(); i++) {
          SeriesNaming naming = SeriesNaming.of(all.get(i).toSeries());
          assertThat(found.labels()[i])
              .isEqualTo(
                  found.withName(i, request.addTo(naming.shown(), naming).where(kept::contains)));
          assertThat(found.hashes()[i]).isEqualTo(LabelHash.of(naming.shown()));
          assertThat(found.targets()[i]).isEqualTo(ResourceNaming.target(naming.shown()));
        }
      }
    }
  }

  @Test
  void queries_withFewerLabels_haveTheSameBitsAndErrors() {
    try (MetricQueries stored = filled()) {
      SeriesSource source =
          new ShardedSeries(
              OneStore.metrics(stored.store),
              new Call(TenantScope.all(MetricQueries.TENANT), budget()));
      for (int round = 0; round < 3; round++) {
        for (String template : QUERIES) {
          String query =
              template.formatted(
                  names().stream().map(name -> '"' + name + '"').collect(Collectors.joining(",")));
          assertThat(result(query, source))
              .as(query)
              .isEqualTo(result(query, new AllLabels(source)));
        }
      }
    }
  }

  @Test
  void joins_withFewerSeries_haveTheSameResultsErrorsAndAnnotations() {
    try (MetricQueries stored = filled()) {
      RandomJoins joins = new RandomJoins(random, NAMES);
      int rounds = Rounds.of(200, 10_000);
      int withFewerSeries = 0;
      for (int round = 0; round < rounds; round++) {
        ShardedSeries source =
            new ShardedSeries(
                OneStore.metrics(stored.store),
                new Call(TenantScope.all(MetricQueries.TENANT), budget()));
        String query = joins.next();
        RandomJoins.Outcome found =
            RandomJoins.evaluate(query, RandomJoins.withRandomEstimates(source, round, true));
        RandomJoins.Outcome expected = RandomJoins.evaluate(query, new AllLabels(source));
        assertThat(found.result()).as(query).isEqualTo(expected.result());
        // The order matters here: the "one" side is skipped if it comes after an empty side.
        assertThat(found.annotations())
            .as(query)
            .isEqualTo(
                RandomJoins.evaluate(query, RandomJoins.withRandomEstimates(source, round, false))
                    .annotations());
        withFewerSeries += found.series() < expected.series() ? 1 : 0;
      }
      assertThat(withFewerSeries).isGreaterThan(rounds / 25);
    }
  }

  /** Also ignores the keys of joins. */
  private record AllLabels(SeriesSource source) implements SeriesSource {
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
      source.evaluate(matchers, range.keeping(KeptLabels.ALL), steps, batches);
    }
  }

  private static List<String> result(String text, SeriesSource source) {
    long end = MetricQueries.nanos(0) / 1_000_000;
    PromqlQuery query =
        new PromqlQuery(
            text,
            Parser.parse(text),
            EvaluationSteps.between(end - 240_000, end, 60_000),
            source,
            PromqlQuery.Settings.DEFAULT,
            EvaluationBudget.UNLIMITED);
    try {
      return ((PromqlResult.Value.Vector) QueryEvaluation.evaluate(query).value())
          .series().stream()
              .map(one ->
                  one.labels()
                      + " "
                      + IntStream.range(0, 5).mapToObj(one.values()::floatAt).toList())
              .toList();
    } catch (EvaluationException e) {
      return List.of(e.toString());
    }
  }

  /** Each exporter sends for a minute, so some replace each other and some run concurrently. */
  private MetricQueries filled() {
    MetricQueries stored = new MetricQueries();
    for (int exporter = 0; exporter < 60; exporter++) {
      List<KeyValue> resource = attributes(RESOURCE_KEYS);
      List<KeyValue> labels = random.nextInt(3) == 0 ? List.of() : attributes(POINT_KEYS);
      InstrumentationScope scope =
          InstrumentationScope.newBuilder().setName("s" + random.nextInt(2)).build();
      long start = 90L * random.nextInt(1, 4);
      for (int age = 20; age <= 60; age += 20) {
        NumberDataPoint point =
            MetricQueries.point(start, start - age, age + random.nextDouble()).toBuilder()
                .addAllAttributes(labels)
                .build();
        stored.send(
            resource,
            scope,
            MetricQueries.gauge("load", point),
            MetricQueries.counter("requests", point),
            histogram(point, age));
      }
    }
    return stored;
  }

  private static Metric histogram(NumberDataPoint like, int count) {
    HistogramDataPoint.Builder point =
        HistogramDataPoint.newBuilder()
            .setTimeUnixNano(like.getTimeUnixNano())
            .addAllAttributes(like.getAttributesList())
            .setCount(count)
            .addExplicitBounds(1)
            .addBucketCounts(count - 1L)
            .addBucketCounts(1);
    return Metric.newBuilder()
        .setName("wait")
        .setHistogram(Histogram.newBuilder().setAggregationTemporalityValue(2).addDataPoints(point))
        .build();
  }

  private List<KeyValue> attributes(List<String> keys) {
    return keys.stream()
        .filter(_ -> random.nextInt(3) == 0)
        .map(key -> KeyValue.newBuilder().setKey(key).setValue(value()).build())
        .toList();
  }

  private AnyValue.Builder value() {
    return random.nextInt(4) == 0
        ? AnyValue.newBuilder().setIntValue(7)
        : AnyValue.newBuilder().setStringValue(List.of("", "7", "é").get(random.nextInt(3)));
  }

  private Set<String> names() {
    return new TreeSet<>(NAMES.stream().filter(_ -> random.nextBoolean()).toList());
  }

  private static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0);
  }
}

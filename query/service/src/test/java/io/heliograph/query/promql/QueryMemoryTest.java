package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.series.KeptLabels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the memory that a query reserves with the objects that it holds. */
class QueryMemoryTest {

  private static final int SERIES = 1000;
  private static final TenantScope SCOPE = TenantScope.all(MetricQueries.TENANT);
  private static final KeptLabels BY_ZONE = new KeptLabels(Set.of("zone"), false, false);

  private final MetricQueries stored = new MetricQueries();

  @BeforeEach
  void fill() {
    send("first");
  }

  @AfterEach
  void close() {
    stored.close();
  }

  private void send(String host) {
    stored.send(
        MetricQueries.attributes("host.name", host),
        MetricQueries.gauge(
            "load",
            IntStream.range(0, SERIES)
                .mapToObj(i ->
                    MetricQueries.point(
                        9, 1, i, "zone", "z" + i % 3, "pod", "pod-" + i, "id", "x".repeat(100) + i))
                .toArray(NumberDataPoint[]::new)));
  }

  @ParameterizedTest
  @CsvSource({"false,false", "true,false", "false,true"})
  void selection_whetherCachedOrNot_isReservedUntilTheScanEnds(boolean keepsAll, boolean collides) {
    if (collides) {
      send("second");
    }
    for (int execution = 0; execution < 2; execution++) {
      SearchBudget budget = budget(1L << 30);
      try (SeriesScan scan = stored.store.scanSeries(SCOPE, 0, Long.MAX_VALUE, budget)) {
        long held = RetainedSize.of(select(scan, keepsAll ? KeptLabels.ALL : BY_ZONE));
        assertThat(budget.reservedBytes()).isBetween(held, 3 * held);
      }
      assertThat(budget.reservedBytes()).isZero();
    }
  }

  /** The keys take 8 MiB, which must not be allocated first and reserved afterwards. */
  @Test
  void keysOfOneWideSeries_areReservedWhileTheyAreDecoded() {
    String[] attributes = IntStream.range(0, 40_000).mapToObj(i -> "k" + i).toArray(String[]::new);
    stored.send(
        MetricQueries.attributes("host.name", "first"),
        MetricQueries.gauge("wide", MetricQueries.point(9, 1, 1, attributes)));

    assertThatThrownBy(() -> evaluate("sum(wide)", budget(2 << 20)))
        .hasMessageMatching("not enough memory for .*: [\\d.]+ KiB needed.*");
  }

  @Test
  void aggregation_holdsOneLabelSetPerGroup_andIsCachedUntilASeriesIsAdded() {
    SeriesGroups groups = selectByZone();
    assertThat(RetainedSize.of(groups.series().labels())).isLessThan(5 * SERIES);
    assertThat(selectByZone()).isSameAs(groups);
    send("second");
    assertThat(selectByZone().series().size()).isEqualTo(2 * SERIES);
  }

  @Test
  void splitOfCollidingSeries_isCached_andReservedEachTime() {
    send("second");
    List<SeriesGroups> splits = new ArrayList<>();
    List<Long> reserved = new ArrayList<>();
    for (int execution = 0; execution < 2; execution++) {
      SearchBudget budget = budget(1L << 30);
      try (SeriesScan scan = stored.store.scanSeries(SCOPE, 0, Long.MAX_VALUE, budget)) {
        SeriesGroups groups = select(scan, BY_ZONE);
        SampleRange always = SampleRange.of(0, Long.MAX_VALUE);
        splits.add(groups.splitBy(groups.distinguishingLabels(scan, always), scan));
        reserved.add(budget.reservedBytes());
        assertThat(splits.getLast().order().size()).isEqualTo(2 * groups.order().size());
      }
    }
    assertThat(splits.getLast()).isSameAs(splits.getFirst());
    assertThat(reserved.getLast()).isEqualTo(reserved.getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"load", "load[1m]", "sum without (zone) (load)", "load * load"})
  void result_staysReserved_withItsLabels(String query) {
    SearchBudget budget = budget(1L << 30);
    long held = RetainedSize.of(evaluate(query, budget));
    assertThat(budget.reservedBytes()).isGreaterThan(held);
  }

  @Test
  void limit_admitsAnAggregation_butNotAllLabelsOfTheSameSeries() {
    long limit = 400 * SERIES;
    assertThat(
            ((PromqlResult.Value.Vector) evaluate("sum by (zone) (load)", budget(limit))).series())
        .hasSize(3);
    assertThatThrownBy(() -> evaluate("load < 0", budget(limit)))
        .isInstanceOf(CapacityExceededException.class);
  }

  @Test
  void samplesOfOneLongSeries_countAgainstTheLimit() {
    stored.send(
        List.of(),
        MetricQueries.gauge(
            "long",
            IntStream.range(0, 5000)
                .mapToObj(i -> MetricQueries.point(9000, 5000 - i, i))
                .toArray(NumberDataPoint[]::new)));
    assertThat(
            ((PromqlResult.Value.Vector) evaluate("changes(long[1m])", budget(100_000))).series())
        .hasSize(1);
    assertThatThrownBy(() -> evaluate("changes(long[2h])", budget(100_000)))
        .isInstanceOf(CapacityExceededException.class);
  }

  private SeriesGroups selectByZone() {
    try (SeriesScan scan = stored.store.scanSeries(SCOPE, 0, Long.MAX_VALUE, budget(1L << 30))) {
      return select(scan, BY_ZONE);
    }
  }

  private static SeriesGroups select(SeriesScan scan, KeptLabels kept) {
    return SeriesGroups.select(
        scan,
        new StoreSelector(List.of()),
        SeriesSelector.of(Filter.ALL),
        new LabelRequest(Set.of(), kept));
  }

  private PromqlResult.Value evaluate(String text, SearchBudget budget) {
    Call call = new Call(SCOPE, budget);
    return QueryEvaluation.evaluate(
            new PromqlQuery(
                text,
                Parser.parse(text),
                EvaluationSteps.at(MetricQueries.nanos(0) / 1_000_000),
                new ShardedSeries(OneStore.metrics(stored.store), call),
                PromqlQuery.Settings.DEFAULT,
                PromqlQueries.budget(call)))
        .value();
  }

  private static SearchBudget budget(long limitBytes) {
    return SearchBudget.unlimited(new MemoryBudget(limitBytes), () -> 0);
  }
}

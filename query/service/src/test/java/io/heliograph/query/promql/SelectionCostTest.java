package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.gauge;
import static io.heliograph.query.promql.MetricQueries.nanos;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.common.reflect.Reflection;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.lang.reflect.InvocationTargetException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the calls into an index and out of it, such as one for each posting or series. */
class SelectionCostTest {

  private static final Set<Class<?>> COUNTED =
      Set.of(
          TermLookup.class,
          TermLookup.Parts.class,
          TermLookup.TermVisitor.class,
          TermLookup.TermPredicate.class,
          IntConsumer.class,
          IntPredicate.class);

  private long calls;

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void onePod_costsTheSameAmongTenTimesTheSeries(boolean inResources, boolean isSealed) {
    try (MetricQueries small = cluster(100, inResources, isSealed);
        MetricQueries large = cluster(1_000, inResources, isSealed)) {
      for (String selector :
          List.of(
              "cpu{cluster='production', image!='', image!~'.*pause', k8s_pod='pod-7'}",
              "{cluster=~'prod.*', k8s_pod=~'(pod-7|gone)', __name__=~'.*u'}")) {
        assertThat(cost(large, selector, isSealed))
            .as(selector)
            .isLessThanOrEqualTo(cost(small, selector, isSealed));
      }
    }
  }

  @Test
  void newPod_costsARuleTheSameAmongFiveTimesThePods() {
    assertThat(costOfNewPod(1_000)).isEqualTo(costOfNewPod(200));
  }

  private long costOfNewPod(int pods) {
    try (MetricQueries cluster = cluster(pods, true, false)) {
      for (int i = 0; i < 400; i++) {
        cluster.send(
            attributes("k8s.pod", "new"),
            gauge(i == 0 ? "cpu" : "memory", point(0, 0, 1, "pool", "pool-" + i)));
      }
      SeriesSelector selection =
          new StoreSelector(Parser.parseSelector("cpu{k8s_pod=~'ne.*'}").matchers()).series();
      List<Integer> found = new ArrayList<>();
      calls = 0;
      try (SeriesScan scan = scan(cluster)) {
        scan.forEachSource(source ->
            source.withIndex(index ->
                selection.forEachFrom(
                    2 * pods, counting(SeriesIndex.class, index), scan.budget(), found::add)));
      }
      assertThat(found).hasSize(1);
      return calls;
    }
  }

  @Test
  void newSeries_ofOtherMetrics_areRejectedByTheirName() {
    try (MetricQueries cluster = cluster(1, true, false);
        SeriesScan scan = scanWithOtherMetrics(cluster)) {
      SeriesSelector selection =
          new IndexSelection(Parser.parseSelector("cpu").matchers(), _ -> ++calls > 0);
      List<Integer> found = new ArrayList<>();
      scan.forEachSource(source ->
          source.withIndex(index -> selection.forEachFrom(2, index, scan.budget(), found::add)));

      assertThat(found).hasSize(1);
      assertThat(calls).as("the metrics that were examined").isEqualTo(1);
    }
  }

  private static SeriesScan scanWithOtherMetrics(MetricQueries cluster) {
    for (int i = 0; i < 50; i++) {
      cluster.send(
          attributes("k8s.pod", "new"), gauge(i == 0 ? "cpu" : "app." + i, point(0, 0, 1)));
    }
    return scan(cluster);
  }

  @Test
  void metricNames_areSearchedAgain_onlyAfterANewMetric() {
    try (MetricQueries cluster = cluster(1, true, false)) {
      for (String metric : List.of("cpu", "memory", "cpu", "disk", "disk")) {
        cluster.send(attributes("k8s.pod", "of-" + metric), gauge(metric, point(0, 0, 1)));
        try (SeriesScan scan = scan(cluster)) {
          scan.noteRead(
              "a selector",
              _ -> {
                calls++;
                return List.of();
              });
        }
      }
      assertThat(calls).isEqualTo(2);
    }
  }

  @Test
  void metricNames_ofARepeatedSelector_areNotRecordedAgain() {
    List<String> names =
        Lists.transform(
            List.of("cpu", "memory"),
            name -> {
              calls++;
              return name;
            });
    try (MetricQueries cluster = cluster(1, true, false)) {
      for (int query = 0; query < 3; query++) {
        try (SeriesScan scan =
            cluster.store.scanSeries(
                TenantScope.all(MetricQueries.TENANT), 0, Long.MAX_VALUE, budget(1 << 30))) {
          scan.noteRead("a selector", _ -> names);
        }
      }
      assertThat(calls).isEqualTo(names.size());
    }
  }

  @Test
  void workingMemory_isChargedAndReleased() {
    try (MetricQueries cluster = cluster(500, false, false);
        SeriesScan scan = scan(cluster)) {
      SearchBudget enough = budget(1 << 20);
      select(scan, "cpu{k8s_pod!='pod-7'}", enough, _ -> {});
      assertThat(enough.reservedBytes()).isZero();
      assertThatThrownBy(() -> select(scan, "cpu{k8s_pod!='pod-7'}", budget(20_000), _ -> {}))
          .isInstanceOf(CapacityExceededException.class);
    }
  }

  private static MetricQueries cluster(int pods, boolean inResources, boolean isSealed) {
    MetricQueries cluster = new MetricQueries();
    for (int pod = 0; pod < pods; pod++) {
      String[] labels = {
        "cluster", "production", "image", "app-" + pod / 10, "k8s.pod", "pod-" + pod
      };
      NumberDataPoint point = inResources ? point(0, 0, 1) : point(0, 0, 1, labels);
      cluster.send(
          inResources ? attributes(labels) : List.of(),
          gauge("cpu", point),
          gauge("memory", point));
    }
    if (isSealed) {
      cluster.apply(TimeFrames.frame(Instant.EPOCH.plusNanos(nanos(-7_200))));
      cluster.store.checkpoint();
    }
    return cluster;
  }

  private long cost(MetricQueries cluster, String selector, boolean isSealed) {
    try (SeriesScan scan = scan(cluster)) {
      calls = 0;
      List<SeriesIndex> found = new ArrayList<>();
      select(scan, selector, scan.budget(), found::add);
      assertThat(found).extracting(SeriesIndex::isSorted).containsExactly(isSealed);
      return calls;
    }
  }

  /** Passes on the index of each selected series. */
  private void select(
      SeriesScan scan, String selector, SearchBudget budget, Consumer<SeriesIndex> sink) {
    SeriesSelector selection =
        new StoreSelector(Parser.parseSelector(selector).matchers()).series();
    scan.forEachSource(source ->
        source.withIndex(index ->
            selection.forEach(
                counting(SeriesIndex.class, index), budget, _ -> sink.accept(index))));
  }

  private <T> T counting(Class<T> type, Object target) {
    return Reflection.newProxy(
        type,
        (_, method, arguments) -> {
          calls++;
          Class<?>[] types = method.getParameterTypes();
          for (int i = 0; i < types.length; i++) {
            arguments[i] =
                COUNTED.contains(types[i]) ? counting(types[i], arguments[i]) : arguments[i];
          }
          try {
            Object result = method.invoke(target, arguments);
            return COUNTED.contains(method.getReturnType())
                ? counting(method.getReturnType(), result)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        });
  }

  private static SeriesScan scan(MetricQueries cluster) {
    return cluster.store.surveySeries(
        TenantScope.all(MetricQueries.TENANT), 0, Long.MAX_VALUE, budget(1 << 30));
  }

  private static SearchBudget budget(long bytes) {
    return SearchBudget.unlimited(new MemoryBudget(bytes), () -> 0);
  }
}

package io.heliograph.query.promql;

import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.heliograph.api.v1.ListLabelNamesRequest;
import io.heliograph.api.v1.ListLabelValuesRequest;
import io.heliograph.api.v1.ListSeriesRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesMask;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.ReleasedMatcher.Stored;
import io.heliograph.query.series.Metrics;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.TraceStoreConfig;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Selection and lists from terms give the results of {@link ReleasedMatcher}. The series are in
 * sealed blocks and the head, some are deleted, and on shards their targets move.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SelectionRandomizedTest {

  private static final Duration ROUND = Duration.ofHours(3);
  private static final int ROUNDS = 3;
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private final SplittableRandom random = Seeds.random("SelectionRandomizedTest");
  private final TrickySeries tricky = new TrickySeries(random);
  private QueryFixture one;
  private ShardedFixture shards;
  private List<Stored> examples;

  @BeforeAll
  void send(@TempDir Path directory) throws IOException {
    var setup =
        new QueryFixture.Setup(
            TraceStoreConfig.DEFAULT,
            LogIndexConfig.DEFAULT,
            Duration.ofMillis(20),
            Optional.of(MetricStoreConfig.DEFAULT),
            _ -> List.of());
    one = new QueryFixture(Files.createDirectory(directory.resolve("one")), setup);
    shards = new ShardedFixture(directory, 2, setup);
    Periods periods = Periods.of(List.of(0)).then(start(1), List.of(0, 1));
    shards.map(new ShardMap(2, shards.map().shards(), periods, periods, periods));
    List<Resource> resources = Stream.generate(tricky::resource).limit(50).toList();
    for (int round = 0; round < ROUNDS; round++) {
      forEachServer(server -> server.clock.advance(ROUND));
      for (int i = 0; i < 30; i++) {
        send(tricky.oneOf(resources), start(round) + MINUTE_NANOS * random.nextInt(4));
      }
      forEachServer(server -> server.shards().local().metrics().checkpoint());
    }
    delete(Filter.equal(Field.anyAttribute("a-b"), Value.of("y")));
    examples = new Case(ServiceScope.ALL, new TimeRange(0, start(ROUNDS))).visible;
    assertThat(examples)
        .extracting(series -> series.naming().value("a-b"))
        .contains("x")
        .doesNotContain("y");
  }

  private static long start(int round) {
    return Telemetry.START_UNIX_NANOS + (round + 1) * ROUND.toNanos() - 5 * MINUTE_NANOS;
  }

  private void forEachServer(Consumer<QueryFixture> action) {
    action.accept(one);
    shards.forEachServer(action);
  }

  private void send(Resource resource, long unixNanos) {
    MetricsData data = tricky.metrics(resource, unixNanos);
    byte[] bytes = resource.toByteArray();
    long key =
        ShardKeys.ofTarget(
            TENANT, new AttributesView().wrapValues(new Slice().wrap(bytes, 0, bytes.length)));
    one.send(Signal.METRICS, TENANT, data);
    shards.send(shards.map().points().at(unixNanos).home(key), Signal.METRICS, TENANT, data);
  }

  private void delete(Filter filter) {
    byte[] payload = new RowDeletion(Signal.METRICS, filter, 0, Long.MAX_VALUE).toPayload();
    forEachServer(server -> {
      server.enqueue(
          new IngestFrame(
              FrameKind.DELETION,
              TENANT,
              server.clock.unixNanos(),
              RowDeletion.FORMAT,
              payload,
              0,
              payload.length,
              new UUID(0, 1)));
      server.tick();
    });
  }

  @AfterAll
  void close() {
    one.close();
    shards.close();
  }

  @Test
  void selection_equalsTheReleasedOne() {
    repeat(80, Case::checkSelection);
  }

  @Test
  void lists_equalTheReleasedOnes() {
    repeat(8, Case::checkLists);
  }

  @Test
  void matchersOnTargetInfo_doNotChangeWhenItsSeriesEnd() {
    repeat(3, Case::checkTargetInfo);
  }

  private void repeat(int selectors, BiConsumer<Case, List<LabelMatcher>> check) {
    for (int i = 0; i < Rounds.of(8, 200); i++) {
      int first = random.nextInt(ROUNDS);
      long end = start(random.nextInt(first, ROUNDS)) + MINUTE_NANOS * random.nextInt(2, 6);
      Case next =
          new Case(
              i % 2 == 0 ? ServiceScope.ALL : tricky.scope(), new TimeRange(start(first), end));
      check.accept(next, List.of());
      for (int j = 0; j < selectors; j++) {
        Stored example = tricky.oneOf(examples);
        check.accept(
            next,
            Stream.generate(() -> tricky.matcher(example)).limit(random.nextInt(1, 4)).toList());
      }
    }
  }

  /** A scope and a time range. */
  private final class Case {

    private final ServiceScope scope;
    private final TimeRange range;
    private final List<Stored> visible;

    Case(ServiceScope scope, TimeRange range) {
      this.scope = scope;
      this.range = range;
      SeriesMask mask = new SeriesMask(scope);
      try (SeriesScan scan = scan(ServiceScope.ALL)) {
        visible =
            scan.select(Filter.ALL).stream()
                .filter(series -> scope.isAll() || mask.contains(series.parts()))
                .map(Stored::of)
                .toList();
      }
    }

    private Call call() {
      return new Call(
          new TenantScope(TENANT, scope),
          SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
    }

    private SeriesScan scan(ServiceScope services) {
      return one.shards()
          .local()
          .metrics()
          .surveySeries(
              new TenantScope(TENANT, services),
              range.startUnixNanos(),
              range.endUnixNanos(),
              call().budget());
    }

    void checkSelection(List<LabelMatcher> matchers) {
      StoreSelector selector = new StoreSelector(matchers);
      ReleasedMatcher released = new ReleasedMatcher(selector, visible);
      boolean withExemplars = random.nextInt(4) == 0;
      try (SeriesScan scan = scan(scope)) {
        assertThat(scan.select(withExemplars ? selector.seriesWithExemplars() : selector.series()))
            .as("%s in %s", matchers, scope)
            .extracting(SelectedSeries::id)
            .isEqualTo(released.select(withExemplars ? selector::matchExemplars : selector::match));
      }
    }

    void checkLists(List<LabelMatcher> given) {
      List<LabelMatcher> matchers = new ArrayList<>(given);
      // The parser rejects a selector that matches a series without labels.
      if (!given.isEmpty() && given.stream().allMatch(matcher -> matcher.condition().test(""))) {
        matchers.add(new LabelMatcher(Labels.METRIC_NAME, LabelMatcher.Kind.NOT_EQUAL, ""));
      }
      List<String> selectors =
          matchers.isEmpty()
              ? List.of()
              : List.of(
                  matchers.stream()
                      .map(LabelMatcher::text)
                      .collect(Collectors.joining(",", "{", "}")));
      StoreSelector selector = new StoreSelector(matchers);
      List<SeriesLister.Listed> listed = list(selector, !selector.wantsTargetInfo());
      List<SeriesLister.Listed> plain =
          new ReleasedMatcher(selector, visible).list(DistinguishingLabels.NONE);
      assertThat(names(one, selectors))
          .as("names of %s in %s", selectors, scope)
          .containsExactlyElementsOf(namesOf(listed));
      // Each shard chooses the distinguishing labels of series without a target.
      assertThat(names(shards.front(), selectors))
          .as("names of %s on shards", selectors)
          .containsAll(namesOf(plain));
      for (String label :
          Iterables.concat(
              List.of(Labels.METRIC_NAME),
              given.isEmpty()
                  ? Set.copyOf(TrickySeries.LABELS)
                  : List.of("rare", tricky.oneOf(TrickySeries.LABELS)))) {
        List<String> expected =
            plain.stream()
                .map(series -> series.value(label))
                .filter(value -> !value.isEmpty())
                .distinct()
                .sorted()
                .toList();
        var request =
            ListLabelValuesRequest.newBuilder()
                .setRange(apiRange())
                .addAllSelectors(selectors)
                .setLabel(label)
                .build();
        for (QueryFixture server : List.of(one, shards.front())) {
          assertThat(lists(server).labelValues(call(), request).getValuesList())
              .as("%s in %s", request, scope)
              .isEqualTo(expected);
        }
      }
      var request =
          ListSeriesRequest.newBuilder().setRange(apiRange()).addAllSelectors(selectors).build();
      assertThat(lists(one).series(call(), request).getSeriesList())
          .as("series of %s in %s", selectors, scope)
          .extracting(series -> Labels.of(series.getLabelsMap()))
          .isEqualTo(
              list(selector, true).stream()
                  .map(SeriesLister.Listed::labels)
                  .distinct()
                  .sorted()
                  .toList());
    }

    private List<SeriesLister.Listed> list(StoreSelector selector, boolean withResources) {
      try (SeriesScan scan = scan(scope)) {
        return new ReleasedMatcher(selector, visible)
            .list(
                DistinguishingLabels.find(
                    scan, selector, withResources, SeriesLister.samples(range), scan.budget()));
      }
    }

    private static List<String> namesOf(List<SeriesLister.Listed> listed) {
      return listed.stream()
          .flatMap(series -> series.labels().toMap().keySet().stream())
          .distinct()
          .sorted()
          .toList();
    }

    private List<String> names(QueryFixture server, List<String> selectors) {
      var request =
          ListLabelNamesRequest.newBuilder().setRange(apiRange()).addAllSelectors(selectors);
      return lists(server).labelNames(call(), request.build()).getNamesList();
    }

    private static SeriesLists lists(QueryFixture server) {
      return new SeriesLists(new Metrics(server.shards()));
    }

    private io.heliograph.api.v1.TimeRange.Builder apiRange() {
      return io.heliograph.api.v1.TimeRange.newBuilder()
          .setStartUnixNano(range.startUnixNanos())
          .setEndUnixNano(range.endUnixNanos());
    }

    void checkTargetInfo(List<LabelMatcher> given) {
      List<LabelMatcher> matchers =
          given.stream().filter(matcher -> !matcher.name().equals(Labels.METRIC_NAME)).toList();
      for (QueryFixture server : List.of(one, shards.front())) {
        Map<Labels, String> all = targetInfo(server, List.of());
        assertThat(all.isEmpty() && scope.isAll()).isFalse();
        assertThat(targetInfo(server, matchers))
            .as("%s in %s", matchers, scope)
            .isEqualTo(Maps.filterKeys(all, new StoreSelector(matchers).onSeries()::matches));
      }
    }

    /** The times of the samples and staleness markers. */
    private Map<Labels, String> targetInfo(QueryFixture server, List<LabelMatcher> given) {
      List<LabelMatcher> matchers = new ArrayList<>(given);
      matchers.add(new LabelMatcher(Labels.METRIC_NAME, LabelMatcher.Kind.EQUAL, TargetInfo.NAME));
      Map<Labels, String> found = new TreeMap<>();
      SampleRange samples = SeriesLister.samples(range);
      new ShardedSeries(new Metrics(server.shards()), call())
          .select(
              matchers,
              samples.from(),
              samples.to(),
              series ->
                  found.put(
                      series.labels(),
                      IntStream.range(0, series.floats().size())
                          .mapToObj(series.floats()::time)
                          .toList()
                          .toString()));
      return found;
    }
  }
}

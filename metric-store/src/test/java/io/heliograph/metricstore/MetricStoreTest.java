package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetricStoreTest {

  private static final String TENANT = "tenant";
  private static final byte[] TRACE = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));
  private final long now = harness.clock.unixNanos();

  @Test
  void point_justApplied_isRead() {
    harness.send(TENANT, Points.gauge("a", "temperature", Points.point(now, 21.5)));
    harness.requireAll();
    assertThat(harness.store().consumer().checkpointedOffset(0)).isZero();
  }

  /** An idle server must not write to its disk. */
  @Test
  void timeAdvance_withoutData_isNotPublished() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.store().checkpoint();
    long operations = files.operations();
    for (int i = 0; i < 10; i++) {
      harness.pass(Duration.ofMinutes(2));
      harness.tick();
    }
    assertThat(files.operations()).isEqualTo(operations);
  }

  @Test
  void passedOffset_isAfterTheLastFrameApplied_orTheLastDurableOneAfterReopening() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.store().checkpoint();
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 2)));
    assertThat(harness.store().consumer().passedOffset(0)).isEqualTo(2);
    try (MetricStore reopened =
        StoreHarness.recovered(
            StoreHarness.CONFIG, files.path("/metrics"), harness.clock, List.of())) {
      assertThat(reopened.consumer().passedOffset(0)).isEqualTo(1);
    }
  }

  @Test
  void pointOfSameTime_withOtherValue_replacesTheFirst() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 2)));
    assertThat(values(Filter.ALL)).containsExactly(2.0);
    harness.store().checkpoint();
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 3)));
    assertThat(values(Filter.ALL)).containsExactly(3.0);
    harness.store().checkpoint();
    assertThat(values(Filter.ALL)).containsExactly(3.0);
  }

  @Test
  void pointOfSameTime_withSameBits_changesNothing() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    assertThat(values(Filter.ALL)).containsExactly(1.0);
  }

  /** Data is written by resource and queried by metric. */
  @Test
  void seriesOfAMetric_inAnIncrement_shareItsPages() {
    SplittableRandom random = Seeds.random("seriesOfAMetric_inAnIncrement_shareItsPages");
    for (int service = 0; service < 40; service++) {
      for (int metric = 0; metric < 20; metric++) {
        NumberDataPoint[] points = new NumberDataPoint[100];
        for (int i = 0; i < points.length; i++) {
          points[i] = Points.point(now + i, random.nextDouble());
        }
        harness.send(TENANT, Points.gauge("service-" + service, "metric-" + metric, points));
      }
    }
    harness.store().checkpoint();
    Filter oneMetric = Filter.equal(Field.intrinsic("name"), Value.of("metric-7"));
    SeriesQuery query = new SeriesQuery(oneMetric, 0, Long.MAX_VALUE, 100, false);
    SeriesReadResult answer =
        harness
            .store()
            .readSeries(
                TenantScope.all(TENANT), query, StoreHarness.budget(), (series, points) -> true);
    assertThat(answer.seriesRead()).isEqualTo(40);
    assertThat(answer.statistics().pagesRead()).isLessThan(10);
  }

  @Test
  void frame_appliedAgain_isSkipped() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.store().consumer().apply(harness.log.getFirst(), new LogPosition(0, 0));
    assertThat(harness.store().statistics().points()).isEqualTo(1);
  }

  @Test
  void attributes_inAnotherOrder_areTheSameSeries() {
    KeyValue a = RandomMetrics.text("a", "1");
    KeyValue b = RandomMetrics.text("b", "2");
    harness.send(TENANT, Points.gauge("s", "m", Points.point(now, 1, a, b)));
    harness.send(TENANT, Points.gauge("s", "m", Points.point(now + 1, 2, b, a)));
    assertThat(harness.store().statistics().series()).isEqualTo(1);
    assertThat(values(Filter.ALL)).containsExactly(1.0, 2.0);
  }

  @Test
  void points_tooOldOrTooNewOrInvalid_areDroppedAloneAndCounted() {
    harness.send(
        TENANT,
        Points.gauge(
            "a",
            "m",
            Points.point(now - Duration.ofDays(31).toNanos(), 1),
            Points.point(now + Duration.ofHours(2).toNanos(), 2),
            Points.point(0, 3),
            Points.point(now, 4)));
    assertThat(values(Filter.ALL)).containsExactly(4.0);
    assertThat(harness.store().statistics().rejectedPoints())
        .isEqualTo(Map.of("too_old", 1L, "too_new", 1L));
    assertThat(harness.store().omissions(TENANT))
        .containsExactly(new Omission("too_new", "m", 1, now, now));
  }

  @Test
  void droppedPoints_areReportedUntilTheRetentionEnds() {
    harness.send(
        TENANT, Points.gauge("a", "m", Points.point(now + Duration.ofDays(1).toNanos(), 1)));
    harness.store().checkpoint();
    harness.restart();

    harness.pass(Duration.ofDays(29));
    harness.pass(Duration.ofHours(2));
    assertThat(harness.store().omissions(TENANT))
        .containsExactly(new Omission("too_new", "m", 1, now, now));

    harness.pass(Duration.ofDays(1));
    harness.pass(Duration.ofHours(2));
    assertThat(harness.store().omissions(TENANT)).isEmpty();
  }

  @Test
  void gauges_beyondTheLimit_areRejectedAndKnownOnesAccepted() {
    MetricStoreConfig one =
        new MetricStoreConfig(
            new Retention(Duration.ofDays(30), 1L << 40),
            Duration.ofMinutes(1),
            1L << 20,
            1,
            1,
            1,
            Duration.ofHours(1),
            1L << 20);
    StoreHarness limited = new StoreHarness(one, () -> files.path("/limited"));
    limited
        .store()
        .consumer()
        .apply(frame(TENANT, Points.gauge("a", "m", Points.point(now, 1))), at(0));
    limited
        .store()
        .consumer()
        .apply(frame(TENANT, Points.gauge("b", "m", Points.point(now, 2))), at(1));
    limited
        .store()
        .consumer()
        .apply(frame(TENANT, Points.gauge("a", "m", Points.point(now + 1, 3))), at(2));
    assertThat(limited.store().statistics().rejectedPoints()).containsEntry("series_limit", 1L);
    assertThat(limited.store().statistics().points()).isEqualTo(2);
  }

  @Test
  void tenants_beyondTheLimit_areRejectedAndCounted() {
    for (int i = 0; i < 5; i++) {
      harness
          .store()
          .consumer()
          .apply(frame("tenant-" + i, Points.gauge("a", "m", Points.point(now, 1))), at(i));
    }
    assertThat(harness.store().consumer().omitted()).isEqualTo(Map.of("tenant_limit", 1L));
  }

  @Test
  void filters_onEveryLevel_selectSeries() {
    for (String place : List.of("head", "increment", "sealed")) {
      if (place.equals("head")) {
        harness.send(
            TENANT,
            Points.gauge("shop", "heap", Points.point(now, 1, RandomMetrics.text("pool", "eden"))));
        harness.send(
            TENANT,
            Points.counter(
                "bank", "requests", Points.point(now, 2, RandomMetrics.integer("status", 200))));
      } else {
        harness.store().checkpoint();
      }
      if (place.equals("sealed")) {
        harness.pass(Duration.ofHours(3));
        harness.store().checkpoint();
        harness.store().checkpoint();
      }
      Field service = Field.attribute(Level.RESOURCE, "service.name");
      Field status = Field.attribute(Level.ITEM, "status");
      Field pool = Field.anyAttribute("pool");
      Field name = Field.intrinsic("name");
      assertThat(values(Filter.equal(service, Value.of("shop")))).containsExactly(1.0);
      assertThat(values(Filter.equal(Field.intrinsic("service"), Value.of("bank"))))
          .containsExactly(2.0);
      assertThat(values(Filter.equal(status, Value.of(200)))).containsExactly(2.0);
      assertThat(values(Filter.equal(status, Value.of(200.0)))).containsExactly(2.0);
      assertThat(values(Filter.equal(status, Value.of("200")))).isEmpty();
      assertThat(values(Filter.compare(status, Filter.Comparison.GREATER, Value.of(199))))
          .containsExactly(2.0);
      assertThat(values(Filter.compare(service, Filter.Comparison.NOT_EQUAL, Value.of("shop"))))
          .containsExactly(2.0);
      assertThat(values(new Filter.Regex(pool, "ed.*"))).containsExactly(1.0);
      assertThat(values(new Filter.Regex(pool, "d"))).isEmpty();
      assertThat(values(Filter.exists(pool))).containsExactly(1.0);
      assertThat(values(Filter.not(Filter.exists(pool)))).containsExactly(2.0);
      assertThat(values(new Filter.Substring(name, "EA", true))).containsExactly(1.0);
      assertThat(values(Filter.equal(Field.intrinsic("type"), Value.of("sum"))))
          .containsExactly(2.0);
      assertThat(values(Filter.equal(Field.intrinsic("monotonic"), Value.of(true))))
          .containsExactly(2.0);
      assertThat(
              values(
                  Filter.and(
                      Filter.equal(name, Value.of("heap")),
                      Filter.equal(service, Value.of("bank")))))
          .isEmpty();
      assertThat(
              values(
                  Filter.or(
                      Filter.equal(name, Value.of("heap")),
                      Filter.equal(name, Value.of("requests")))))
          .containsExactlyInAnyOrder(1.0, 2.0);
    }
  }

  @Test
  void invalidRegex_isRejected() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    assertThatThrownBy(() -> values(new Filter.Regex(Field.intrinsic("name"), "(")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void metrics_listed_haveTypeCountAndTime() {
    harness.send(TENANT, Points.counter("a", "requests", Points.point(now, 1)));
    harness.send(TENANT, Points.counter("b", "requests", Points.point(now + 5, 1)));
    harness.send(TENANT, Points.gauge("a", "heap", Points.point(now, 1)));
    harness.store().checkpoint();
    harness.send(TENANT, Points.counter("a", "requests", Points.point(now + 9, 1)));
    MetricList list =
        harness
            .store()
            .listMetrics(TenantScope.all(TENANT), "", 0, Long.MAX_VALUE, StoreHarness.budget());
    assertThat(list.metrics()).hasSize(2);
    MetricList.Entry requests = list.metrics().get(1);
    assertThat(requests.metric().name()).isEqualTo("requests");
    assertThat(requests.metric().type()).isEqualTo(MetricType.SUM);
    assertThat(requests.metric().temporality()).isEqualTo(2);
    assertThat(requests.metric().monotonic()).isTrue();
    assertThat(requests.seriesCount()).isEqualTo(2);
    assertThat(requests.lastTimeUnixNanos()).isEqualTo(now + 9);
    assertThat(
            harness
                .store()
                .listMetrics(
                    TenantScope.all(TENANT), "ea", 0, Long.MAX_VALUE, StoreHarness.budget())
                .metrics())
        .extracting(entry -> entry.metric().name())
        .containsExactly("heap");
  }

  @Test
  void attributes_listed_haveLevelsAndTypes() {
    harness.send(
        TENANT, Points.gauge("a", "m", Points.point(now, 1, RandomMetrics.integer("n", 1))));
    harness.send(
        TENANT, Points.gauge("b", "m", Points.point(now, 1, RandomMetrics.text("n", "x"))));
    AttributeKeyList keys =
        harness
            .store()
            .attributeKeys(
                TenantScope.all(TENANT), StoreHarness.everything(), StoreHarness.budget());
    assertThat(keys.keys())
        .containsExactly(
            new AttributeKey("service.name", Level.RESOURCE, Set.of(ValueType.STRING)),
            new AttributeKey("n", Level.ITEM, Set.of(ValueType.STRING, ValueType.INT)));
  }

  @Test
  void exemplars_ofATrace_areFoundInEveryStage() {
    for (int i = 0; i < 3; i++) {
      harness.send(
          TENANT,
          Points.counter("a", "requests", Points.withExemplar(Points.point(now + i, i), TRACE)));
      harness.send(TENANT, Points.counter("b", "other", Points.point(now + i, i)));
      if (i == 0) {
        harness.pass(Duration.ofHours(3));
        harness.store().checkpoint();
      } else if (i == 1) {
        harness.store().checkpoint();
      }
      ExemplarQuery query =
          new ExemplarQuery(Filter.ALL, new OtlpBytes(TRACE), 0, Long.MAX_VALUE, 10);
      ExemplarList list =
          harness.store().listExemplars(TenantScope.all(TENANT), query, StoreHarness.budget());
      assertThat(list.exemplars()).hasSize(i + 1);
      assertThat(list.exemplars().getFirst().timeUnixNanos()).isEqualTo(now + i);
      assertThat(list.exemplars().getFirst().series().metric().name()).isEqualTo("requests");
    }
    ExemplarQuery bySeries =
        new ExemplarQuery(
            Filter.equal(Field.intrinsic("name"), Value.of("requests")),
            OtlpBytes.EMPTY,
            now + 1,
            now + 2,
            10);
    assertThat(
            harness
                .store()
                .listExemplars(TenantScope.all(TENANT), bySeries, StoreHarness.budget())
                .exemplars())
        .hasSize(1);
  }

  /** A chart needs exemplars across its range, including those of an old spike. */
  @Test
  void exemplars_thatAreSpread_coverTheWholeRangeLargestFirst() {
    for (int i = 0; i < 400; i++) {
      long value = i == 3 ? 1_000 : i % 10;
      NumberDataPoint.Builder point =
          Points.withExemplar(Points.point(now + i, (double) value), TRACE).toBuilder();
      point.getExemplarsBuilder(0).setAsDouble((double) value);
      harness.send(TENANT, Points.counter("a", "requests", point.build()));
    }
    ExemplarQuery newest = new ExemplarQuery(Filter.ALL, OtlpBytes.EMPTY, 0, Long.MAX_VALUE, 100);
    ExemplarQuery spread =
        new ExemplarQuery(Filter.ALL, Set.of(), OtlpBytes.EMPTY, 0, Long.MAX_VALUE, 100, true);

    assertThat(times(newest)).allMatch(time -> time >= now + 300);
    List<Long> times = times(spread);
    assertThat(times).hasSize(100).contains(now + 3).isSortedAccordingTo(Comparator.reverseOrder());
    for (int quarter = 0; quarter < 4; quarter++) {
      long start = now + 100L * quarter;
      assertThat(times.stream().filter(time -> time >= start && time < start + 100))
          .hasSizeBetween(20, 30);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 20, 150})
  void spreadExemplars_coverTheRangeEvenlyAtAnyLimit(int limit) {
    for (int i = 0; i < 300; i++) {
      harness.send(
          TENANT,
          Points.counter("a", "requests", Points.withExemplar(Points.point(now + i, 1.0), TRACE)));
    }

    List<Long> times =
        times(
            new ExemplarQuery(
                Filter.ALL, Set.of(), OtlpBytes.EMPTY, 0, Long.MAX_VALUE, limit, true));

    assertThat(times).hasSize(limit);
    assertThat(times.stream().filter(time -> time >= now + 150))
        .hasSizeBetween(limit / 2 - limit / 100, limit / 2 + limit / 100);
  }

  private List<Long> times(ExemplarQuery query) {
    return harness
        .store()
        .listExemplars(TenantScope.all(TENANT), query, StoreHarness.budget())
        .exemplars()
        .stream()
        .map(ExemplarList.Entry::timeUnixNanos)
        .toList();
  }

  /** Some exporters create trace IDs that begin with the time. */
  @Test
  void exemplars_ofTracesWhoseIdsAreAlike_areFoundInABlock() {
    List<byte[]> traces = new ArrayList<>();
    for (int bit = 0; bit < 8 * TRACE.length; bit++) {
      byte[] trace = TRACE.clone();
      trace[bit / 8] ^= (byte) (1 << bit % 8);
      traces.add(trace);
      harness.send(
          TENANT,
          Points.counter("a", "requests", Points.withExemplar(Points.point(now + bit, 1), trace)));
    }
    harness.store().checkpoint();
    for (int bit = 0; bit < traces.size(); bit++) {
      ExemplarQuery query =
          new ExemplarQuery(Filter.ALL, new OtlpBytes(traces.get(bit)), 0, Long.MAX_VALUE, 10);
      assertThat(
              harness
                  .store()
                  .listExemplars(TenantScope.all(TENANT), query, StoreHarness.budget())
                  .exemplars())
          .extracting(ExemplarList.Entry::timeUnixNanos)
          .containsExactly(now + bit);
    }
  }

  @Test
  void exemplars_ofATrace_areThoseOfMatchingSeries() {
    harness.send(
        TENANT, Points.counter("a", "first", Points.withExemplar(Points.point(now, 1), TRACE)));
    harness.send(
        TENANT, Points.counter("b", "second", Points.withExemplar(Points.point(now, 1), TRACE)));
    Filter filter = Filter.equal(Field.intrinsic("service"), Value.of("b"));
    ExemplarQuery query = new ExemplarQuery(filter, new OtlpBytes(TRACE), 0, Long.MAX_VALUE, 10);
    assertThat(
            harness
                .store()
                .listExemplars(TenantScope.all(TENANT), query, StoreHarness.budget())
                .exemplars())
        .extracting(found -> found.series().metric().name())
        .containsExactly("second");
  }

  /** Each scanned series is charged to the memory budget. */
  @Test
  void exemplars_ofATrace_areFoundWithoutLookingAtOtherSeries() {
    for (int i = 0; i < 100; i++) {
      harness.send(TENANT, Points.gauge("service-" + i, "other", Points.point(now, i)));
    }
    harness.send(
        TENANT, Points.counter("a", "requests", Points.withExemplar(Points.point(now, 1), TRACE)));
    SearchBudget forOneSeries =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofDays(1), 1 << 20, 1_000),
            new MemoryBudget(1 << 20),
            () -> 0);
    ExemplarQuery query =
        new ExemplarQuery(Filter.ALL, new OtlpBytes(TRACE), 0, Long.MAX_VALUE, 10);
    assertThat(
            harness.store().listExemplars(TenantScope.all(TENANT), query, forOneSeries).exemplars())
        .hasSize(1);
  }

  @Test
  void seriesOfResources_putRequestedOnesFirstAndAreLimited() {
    harness.send(TENANT, Points.gauge("a", "first", Points.point(now, 1)));
    harness.send(
        TENANT, Points.gauge("a", "second", Points.withExemplar(Points.point(now, 1), TRACE)));
    harness.send(TENANT, Points.gauge("b", "third", Points.point(now, 1)));
    ExemplarQuery trace = new ExemplarQuery(Filter.ALL, new OtlpBytes(TRACE), 0, Long.MAX_VALUE, 1);
    Series linked =
        harness
            .store()
            .listExemplars(TenantScope.all(TENANT), trace, StoreHarness.budget())
            .exemplars()
            .getFirst()
            .series();

    assertThat(seriesOfResources(List.of(service("a")), Set.of(linked.id()), 1))
        .containsExactly("second", "0: 1 left out");
    assertThat(seriesOfResources(List.of(service("a")), Set.of(), 1))
        .containsExactly("first", "0: 1 left out");
  }

  @Test
  void seriesOfResources_comeUnderEveryFilterThatMatches() {
    harness.send(TENANT, Points.gauge("a", "first", Points.point(now, 1)));
    harness.store().checkpoint();
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    harness.send(TENANT, Points.gauge("a", "first", Points.point(now + 1, 1)));
    harness.send(TENANT, Points.gauge("b", "second", Points.point(now, 1)));

    assertThat(
            seriesOfResources(
                List.of(service("b"), Filter.ALL, service("c"), service("a")), Set.of(), 10))
        .containsExactly(
            "second",
            "0: 0 left out",
            "first",
            "second",
            "1: 0 left out",
            "2: 0 left out",
            "first",
            "3: 0 left out");
  }

  private static Filter service(String name) {
    return Filter.equal(Field.attribute(Level.RESOURCE, "service.name"), Value.of(name));
  }

  /** A visitor sees metric names and the end of each resource. */
  private List<String> seriesOfResources(List<Filter> resources, Set<SeriesId> first, int limit) {
    List<String> seen = new ArrayList<>();
    ResourceSeriesVisitor visitor =
        new ResourceSeriesVisitor() {
          @Override
          public boolean series(Series series, SeriesPoints points) {
            return seen.add(series.metric().name());
          }

          @Override
          public void end(int resource, long seriesOmitted) {
            seen.add(resource + ": " + seriesOmitted + " left out");
          }
        };
    harness
        .store()
        .readSeriesOfResources(
            TenantScope.all(TENANT),
            new ResourceSeriesQuery(resources, first, 0, Long.MAX_VALUE, limit),
            StoreHarness.budget(),
            visitor);
    return seen;
  }

  @Test
  void read_thatOutlastsCheckpointAndMerge_continuesInTheIncrement() {
    for (int i = 0; i < 3; i++) {
      harness.send(TENANT, Points.gauge("a", "m" + i, Points.point(now, i)));
    }
    PointModel returned = new PointModel();
    SeriesReadResult answer =
        harness
            .store()
            .readSeries(
                TenantScope.all(TENANT),
                StoreHarness.everything(),
                StoreHarness.budget(),
                (series, points) -> {
                  StoreHarness.add(series, points, returned);
                  harness.pass(Duration.ofHours(2));
                  harness.store().checkpoint();
                  return true;
                });
    assertThat(returned.series()).isEqualTo(harness.model(TENANT).series());
    // Once written, nothing comes from memory.
    assertThat(answer.statistics().pagesRead()).isPositive();
    assertThat(harness.store().statistics().blocks()).isOne();
    assertThat(harness.store().statistics().compactions()).isPositive();
  }

  /** No work may be postponed until a wrong future time. */
  @Test
  void blocks_areSealed_afterAClockWasWrong() {
    harness.pass(Duration.ofDays(365));
    harness.send(TENANT, Points.gauge("a", "m", Points.point(harness.clock.unixNanos(), 1)));
    harness.store().checkpoint();
    harness.clock.jump(Duration.ofDays(-365));
    for (int hour = 0; hour < 6; hour++) {
      harness.send(TENANT, Points.gauge("a", "n", Points.point(harness.clock.unixNanos(), hour)));
      harness.pass(Duration.ofHours(1));
      harness.store().checkpoint();
    }
    harness.pass(Duration.ofHours(2));
    harness.store().checkpoint();

    assertThat(harness.store().statistics().headPoints()).isZero();
    assertThat(new ManifestFile(files.path("/metrics")).read().blocks())
        .hasSizeGreaterThan(3)
        .allMatch(block -> block.kind() == BlockKind.SEALED);
    harness.requireAll();
  }

  @Test
  void read_afterTheTimeout_isMarkedIncomplete() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.store().checkpoint();
    SearchBudget bytes =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofDays(1), 1, 1 << 20),
            new MemoryBudget(1 << 20),
            () -> 0);
    SeriesReadResult answer =
        harness
            .store()
            .readSeries(
                TenantScope.all(TENANT),
                StoreHarness.everything(),
                bytes,
                (series, points) -> true);
    assertThat(answer.statistics().complete()).isFalse();
    assertThat(answer.statistics().warnings()).hasSize(1);
  }

  @Test
  void read_withoutMemory_fails() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    SearchBudget memory =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofDays(1), 1 << 20, 10),
            new MemoryBudget(1 << 20),
            () -> 0);
    assertThatThrownBy(() ->
            harness
                .store()
                .readSeries(
                    TenantScope.all(TENANT),
                    StoreHarness.everything(),
                    memory,
                    (series, points) -> true))
        .isInstanceOf(CapacityExceededException.class);
  }

  @Test
  void corruptBlock_isQuarantinedAndTheRestIsServed() throws IOException {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.store().checkpoint();
    harness.send(TENANT, Points.gauge("b", "m", Points.point(now, 2)));
    harness.store().checkpoint();
    Path first = blockFiles().getFirst();
    // A byte in the first page, after the file header and the frame header.
    files.flipBit(first, 26 * 8);
    SeriesReadResult answer = read(Filter.ALL);
    assertThat(answer.statistics().complete()).isFalse();
    assertThat(Warning.texts(answer.statistics().warnings()).getFirst())
        .contains(first.toString())
        .contains("offset 16");
    assertThat(harness.store().statistics().corruptBlocks()).isEqualTo(1);
    SeriesReadResult later = read(Filter.ALL);
    assertThat(later.statistics().complete()).isFalse();
    assertThat(values(Filter.ALL)).containsExactly(2.0);
    harness.store().close();
    harness.restart();
    assertThat(values(Filter.ALL)).containsExactly(2.0);
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    harness.store().checkpoint();
    assertThat(values(Filter.ALL)).containsExactly(2.0);
    assertThat(read(Filter.ALL).statistics().complete()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"manifest, 30, 14", "tenant/0000000000000001.block, 20, 4"})
  void file_ofUnknownVersion_failsStartupAndIsKept(String name, int version, String expected) {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.store().close();
    Path file = files.path("/metrics").resolve(name);
    int versionBit = 4 * 8 + 4;
    files.flipBit(file, versionBit);
    assertThatThrownBy(harness::restart)
        .isInstanceOf(UnknownVersionException.class)
        .hasMessage(
            "unsupported format version of "
                + file
                + ": "
                + version
                + " (expected: "
                + expected
                + ")");
    files.flipBit(file, versionBit);
    harness.restart();
    assertThat(values(Filter.ALL)).containsExactly(1.0);
  }

  @Test
  void blocks_pastRetention_areDeleted() throws IOException {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    assertThat(blockFiles()).hasSize(1);
    harness.pass(Duration.ofDays(31));
    harness.store().checkpoint();
    assertThat(blockFiles()).isEmpty();
    assertThat(values(Filter.ALL)).isEmpty();
  }

  @Test
  void blocks_pastRetention_areDeleted_whileTheLogRejectsFrames() throws IOException {
    harness.guard = new RetentionGuard(harness.clock::unixNanos, DiskSpace.UNLIMITED);
    harness.restart();
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    harness.clock.advance(Duration.ofDays(31));
    harness.store().consumer().tick(0, 2);
    assertThat(blockFiles()).hasSize(1);

    harness.guard.logRejects(true);
    harness.store().consumer().tick(0, 2);

    assertThat(blockFiles()).isEmpty();
  }

  @Test
  void sizeLimit_reachesTheOpenWindow_onAFullDisk() {
    Retention tiny = new Retention(Duration.ofDays(30), 1);
    MetricStoreConfig small =
        new MetricStoreConfig(
            tiny, Duration.ofMinutes(1), 1L << 20, 100, 100, 2, Duration.ofHours(1), 1L << 20);
    StoreHarness bounded = new StoreHarness(small, () -> files.path("/bounded"));
    bounded.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    bounded.store().checkpoint();
    assertThat(bounded.store().statistics().blockBytes()).isPositive();

    bounded.guard =
        new RetentionGuard(bounded.clock::unixNanos, new DiskSpace(() -> 1L << 29, 1L << 30));
    bounded.restart();
    bounded.store().consumer().tick(0, 1);

    assertThat(bounded.store().statistics().blockBytes()).isZero();
    bounded.send(TENANT, Points.gauge("a", "m", Points.point(now + 1, 2)));
    assertThat(bounded.store().statistics().headPoints()).isEqualTo(1);
  }

  @Test
  void blocks_beyondTheSizeLimit_areDeletedOldestFirst() {
    MetricStoreConfig small =
        new MetricStoreConfig(
            new Retention(Duration.ofDays(30), 2_000),
            Duration.ofMinutes(1),
            1L << 20,
            100,
            100,
            2,
            Duration.ofHours(1),
            1L << 20);
    StoreHarness bounded = new StoreHarness(small, () -> files.path("/bounded"));
    for (int i = 0; i < 20; i++) {
      bounded.send(TENANT, Points.gauge("a", "m", Points.point(bounded.clock.unixNanos(), i)));
      bounded.pass(Duration.ofHours(30));
      bounded.store().checkpoint();
    }
    assertThat(bounded.store().statistics().blockBytes()).isLessThanOrEqualTo(2_000);
    List<Double> kept = new ArrayList<>();
    bounded
        .store()
        .readSeries(
            TenantScope.all(TENANT),
            StoreHarness.everything(),
            StoreHarness.budget(),
            (series, points) -> {
              for (int i = 0; i < points.size(); i++) {
                kept.add(points.value(i));
              }
              return true;
            });
    assertThat(kept).isNotEmpty().endsWith(19.0).doesNotContain(0.0);
  }

  @Test
  void seriesId_staysTheSame_throughBlocksAndRestarts() {
    harness.send(TENANT, Points.gauge("a", "m", Points.point(now, 1)));
    Set<String> ids = new HashSet<>();
    for (int i = 0; i < 4; i++) {
      harness
          .store()
          .readSeries(
              TenantScope.all(TENANT),
              StoreHarness.everything(),
              StoreHarness.budget(),
              (series, points) -> ids.add(series.id().toString()));
      harness.pass(Duration.ofHours(2));
      harness.store().checkpoint();
      if (i == 2) {
        harness.store().close();
        harness.restart();
      }
    }
    assertThat(ids).hasSize(1);
  }

  private List<Path> blockFiles() throws IOException {
    try (Stream<Path> list = Files.list(files.path("/metrics/" + TENANT))) {
      return list.sorted().toList();
    }
  }

  private SeriesReadResult read(Filter filter) {
    SeriesQuery query = new SeriesQuery(filter, 0, Long.MAX_VALUE, 100, false);
    return harness
        .store()
        .readSeries(
            TenantScope.all(TENANT), query, StoreHarness.budget(), (series, points) -> true);
  }

  private List<Double> values(Filter filter) {
    List<Double> values = new ArrayList<>();
    SeriesQuery query = new SeriesQuery(filter, 0, Long.MAX_VALUE, 100, false);
    harness
        .store()
        .readSeries(
            TenantScope.all(TENANT),
            query,
            StoreHarness.budget(),
            (series, points) -> {
              for (int i = 0; i < points.size(); i++) {
                values.add(points.value(i));
              }
              return true;
            });
    return values;
  }

  private static LogPosition at(long offset) {
    return new LogPosition(0, offset);
  }

  private IngestFrame frame(String tenant, MetricsData data) {
    byte[] bytes = data.toByteArray();
    return new IngestFrame(
        Signal.METRICS, tenant, now, IngestFrame.OTLP_PROTOBUF, bytes, 0, bytes.length);
  }
}

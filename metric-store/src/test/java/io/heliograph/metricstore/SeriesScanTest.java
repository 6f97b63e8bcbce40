package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.SummaryRequest;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results for long ranges, over three days with a point every 15 seconds. */
class SeriesScanTest {

  private static final String TENANT = "tenant";
  private static final long HOUR = Duration.ofHours(1).toNanos();
  private static final long MILLI = Duration.ofMillis(1).toNanos();
  private static final int HOURS = 72;

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));
  private final long begin = harness.clock.unixNanos() / HOUR * HOUR - HOURS * HOUR;

  @BeforeEach
  void fill() {
    SplittableRandom random = new SplittableRandom(1);
    double counted = 0;
    for (int hour = 0; hour < HOURS; hour++) {
      List<NumberDataPoint> counter = new ArrayList<>();
      List<NumberDataPoint> gauge = new ArrayList<>();
      for (int i = 1; i <= 240; i++) {
        long time = begin + hour * HOUR + i * HOUR / 240;
        counted = hour == 40 && i == 100 ? 0 : counted + random.nextInt(50);
        counter.add(Points.point(time, counted));
        gauge.add(Points.point(time, Math.round(random.nextGaussian() * 100) / 100.0));
      }
      harness.send(TENANT, Points.counter("a", "counter", counter.toArray(NumberDataPoint[]::new)));
      harness.send(TENANT, Points.gauge("a", "gauge", gauge.toArray(NumberDataPoint[]::new)));
    }
    harness.pass(Duration.ofHours(2));
    harness.store().checkpoint();
  }

  @ParameterizedTest
  @ValueSource(strings = {"counter", "gauge"})
  void wholeHours_areSummarized_withoutTheirPoints(String metric) {
    long[] cuts =
        LongStream.rangeClosed(0, HOURS).map(hour -> begin + hour * HOUR + MILLI).toArray();
    try (SeriesScan scan = scan(cuts)) {
      List<PointSummary> summaries = summaries(scan, metric, new SummaryRequest(cuts, false));
      requireSame(joined(summaries, cuts), PointSummary.between(points(metric), cuts));
      // The last point of a day is in the block of the next one, which may have no other.
      assertThat(scan.statistics().pointsRead()).isLessThanOrEqualTo(1);
    }
  }

  @Test
  void indexesThatAreLoadedAhead_areBounded() {
    harness.restart();

    long ofOneBlock = harness.store().loadNewestIndexes(1);

    assertThat(ofOneBlock).isPositive();
    assertThat(harness.store().loadNewestIndexes(Long.MAX_VALUE)).isGreaterThan(2 * ofOneBlock);
  }

  @Test
  void counterReset_isDecoded_onlyWhereNeeded() {
    long[] cuts = {begin + MILLI, begin + HOURS * HOUR + MILLI};
    try (SeriesScan scan = scan(cuts)) {
      List<PointSummary> summaries = summaries(scan, "counter", new SummaryRequest(cuts, true));
      double fallen = 0;
      double last = summaries.getFirst().first();
      for (PointSummary summary : summaries) {
        fallen += summary.fallen() + (summary.first() < last ? last : 0);
        last = summary.last();
      }
      assertThat(fallen)
          .isEqualTo(PointSummary.between(points("counter"), cuts).getFirst().fallen());
      assertThat(fallen).isPositive();
      assertThat(scan.statistics().pointsRead()).isBetween(240L, 25 * 240L);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @Tag("slow")
  void anyCuts_agreeWithTheRawPoints(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long[] cuts = random.longs(10, begin, begin + HOURS * HOUR).sorted().distinct().toArray();
    try (SeriesScan scan = scan(cuts)) {
      List<PointSummary> summaries = summaries(scan, "gauge", new SummaryRequest(cuts, false));
      assertThat(summaries).noneMatch(summary -> summary.isCutBy(cuts));
      List<PointSummary> expected = PointSummary.between(range(points("gauge"), cuts), cuts);
      requireSame(joined(summaries, cuts), expected);
      assertThat(scan.statistics().pointsRead()).isLessThan(20 * 1024);
    }
  }

  @Test
  void pointSentAgainLate_countsOnce() {
    long time = begin + 10 * HOUR + HOUR / 240;
    harness.send(TENANT, Points.gauge("a", "gauge", Points.point(time, 1e6)));
    long[] cuts = {begin + 10 * HOUR + MILLI, begin + 11 * HOUR + MILLI};
    try (SeriesScan scan = scan(cuts)) {
      List<PointSummary> summaries = summaries(scan, "gauge", new SummaryRequest(cuts, false));
      assertThat(summaries).hasSize(1);
      assertThat(summaries.getFirst().count()).isEqualTo(240);
      assertThat(summaries.getFirst().max()).isEqualTo(1e6);
    }
  }

  private SeriesScan scan(long[] cuts) {
    return harness
        .store()
        .scanSeries(TenantScope.all(TENANT), cuts[0], cuts[cuts.length - 1], StoreHarness.budget());
  }

  private static List<PointSummary> summaries(SeriesScan scan, String metric, SummaryRequest need) {
    SelectedSeries series = scan.select(named(metric)).getFirst();
    try (SeriesScan.Reader reader = scan.reader()) {
      return reader.summaries(series, need);
    }
  }

  private static Filter named(String metric) {
    return Filter.equal(Field.intrinsic("name"), Value.of(metric));
  }

  private SeriesPoints points(String metric) {
    List<SeriesPoints> found = new ArrayList<>();
    SeriesQuery query = new SeriesQuery(named(metric), 0, Long.MAX_VALUE, 1, false);
    harness
        .store()
        .readSeries(
            TenantScope.all(TENANT),
            query,
            StoreHarness.budget(),
            (series, points) -> found.add(points));
    return found.getFirst();
  }

  private static SeriesPoints range(SeriesPoints points, long[] cuts) {
    return points.slice(points.indexOf(cuts[0]), points.indexOf(cuts[cuts.length - 1]));
  }

  /** Summaries between the same cuts as one. */
  private static List<PointSummary> joined(List<PointSummary> summaries, long[] cuts) {
    List<PointSummary> joined = new ArrayList<>();
    for (PointSummary next : summaries) {
      PointSummary last = joined.isEmpty() ? null : joined.getLast();
      PointSummary both = last == null ? next : join(last, next);
      if (last != null && !both.isCutBy(cuts)) {
        joined.removeLast();
        joined.add(both);
      } else {
        joined.add(next);
      }
    }
    return joined;
  }

  private static PointSummary join(PointSummary a, PointSummary b) {
    return new PointSummary(
        a.count() + b.count(),
        a.firstTimeUnixNanos(),
        b.lastTimeUnixNanos(),
        a.startUnixNanos(),
        a.first(),
        b.last(),
        Math.min(a.min(), b.min()),
        Math.max(a.max(), b.max()),
        a.sum() + b.sum(),
        0);
  }

  private static void requireSame(List<PointSummary> found, List<PointSummary> expected) {
    assertThat(found).hasSameSizeAs(expected);
    for (int i = 0; i < found.size(); i++) {
      PointSummary a = found.get(i);
      PointSummary b = expected.get(i);
      assertThat(a.sum()).isCloseTo(b.sum(), within(1e-9));
      assertThat(List.of(a.count(), a.firstTimeUnixNanos(), a.lastTimeUnixNanos()))
          .isEqualTo(List.of(b.count(), b.firstTimeUnixNanos(), b.lastTimeUnixNanos()));
      assertThat(List.of(a.first(), a.last(), a.min(), a.max()))
          .isEqualTo(List.of(b.first(), b.last(), b.min(), b.max()));
    }
  }
}

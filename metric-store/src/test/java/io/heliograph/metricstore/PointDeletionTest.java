package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.SummaryRequest;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.TimeWindows;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deletions that compaction has not yet applied, so that reads must hide their points. */
class PointDeletionTest {

  private static final String TENANT = "tenant";
  private static final TenantScope ALL = TenantScope.all(TENANT);
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final Filter OF_A = Filter.equal(Field.intrinsic("service"), Value.of("a"));

  private final FaultFileSystem files = FaultFileSystem.create();
  private final OneAfterTheOther background = new OneAfterTheOther();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"), background);
  private final MetricStore store = harness.store();
  private final long begin = harness.clock.unixNanos();

  /** Writes three blocks, each with two minutes of the services b and a. */
  @BeforeEach
  void send() {
    for (int minute = 0; minute < 6; minute++) {
      for (String service : List.of("b", "a")) {
        NumberDataPoint point =
            Points.withExemplar(Points.point(time(minute), minute), EvictedDay.TRACE);
        harness.send(TENANT, Points.gauge(service, service, point));
      }
      harness.clock.advance(Duration.ofMinutes(1));
      if (minute % 2 == 1) {
        store.checkpoint();
      }
    }
  }

  @AfterEach
  void close() {
    background.close();
    store.close();
  }

  private long time(int minute) {
    return begin + minute * MINUTE;
  }

  /** Merges the blocks into one. */
  private void seal() {
    harness.pass(Duration.ofHours(3));
    store.checkpoint();
    background.runWaiting();
  }

  private DeletedSeries delete(long startUnixNanos, long endUnixNanos) {
    CompletableFuture<DeletedSeries> outcome =
        harness.delete(TENANT, OF_A, startUnixNanos, endUnixNanos);
    assertThat(outcome).isCompleted();
    return outcome.join();
  }

  private List<String> listed(long startUnixNanos, long endUnixNanos) {
    return store
        .listMetrics(ALL, "", startUnixNanos, endUnixNanos, StoreHarness.budget())
        .metrics()
        .stream()
        .map(entry -> entry.metric().name())
        .toList();
  }

  /** Reads the points of one service in each way that a query can. */
  private void requireMinutes(Filter filter, int... minutes) {
    long[] expected = IntStream.of(minutes).mapToLong(this::time).toArray();
    long[] cuts = {time(-1), time(10)};
    try (SeriesScan scan = store.scanSeries(ALL, cuts[0], cuts[1], StoreHarness.budget())) {
      SelectedSeries series = Iterables.getOnlyElement(scan.select(filter));
      try (SeriesScan.Reader reader = scan.reader()) {
        LongStream.Builder times = LongStream.builder();
        reader.times(series, run -> LongStream.of(run).forEach(times));
        assertThat(times.build().toArray()).isEqualTo(expected);

        NumberBuffer numbers = new NumberBuffer(Double.NaN, TimeWindows.ALL);
        assertThat(reader.readNumbers(series, numbers)).isTrue();
        assertThat(Arrays.copyOf(numbers.values(), numbers.size()))
            .isEqualTo(IntStream.of(minutes).asDoubleStream().toArray());

        assertThat(
                reader.summaries(series, new SummaryRequest(cuts, false)).stream()
                    .mapToDouble(PointSummary::sum)
                    .sum())
            .isEqualTo(IntStream.of(minutes).sum());
      }
    }
    ExemplarQuery query =
        new ExemplarQuery(filter, new OtlpBytes(EvictedDay.TRACE), 0, Long.MAX_VALUE, 20);
    assertThat(store.listExemplars(ALL, query, StoreHarness.budget()).exemplars())
        .hasSize(minutes.length);
  }

  @Test
  void pointsFromTheStartUntilBeforeTheEnd_areHiddenFromEveryKindOfRead() {
    seal();

    assertThat(delete(time(2), time(4))).isEqualTo(new DeletedSeries(1, List.of()));

    requireMinutes(OF_A, 0, 1, 4, 5);
    requireMinutes(Filter.not(OF_A), 0, 1, 2, 3, 4, 5);
    harness.requireAll();
    assertThat(store.listMetrics(ALL, "", 0, Long.MAX_VALUE, StoreHarness.budget()).metrics())
        .map(MetricList.Entry::lastTimeUnixNanos)
        .containsExactly(time(5), time(5));
    assertThat(store.statistics().blockPoints()).as("not yet compacted").isEqualTo(12);
  }

  @Test
  void rangeThatOnlyTouchesASeries_deletesItsLastPoint_butNotItsFirst() {
    seal();

    assertThat(delete(time(-9), time(0)).count()).isZero();
    assertThat(delete(time(5), time(9)).count()).isEqualTo(1);

    requireMinutes(OF_A, 0, 1, 2, 3, 4);
  }

  @Test
  void series_isListedOnlyForTheBlocksInWhichItKeepsPoints() {
    delete(0, time(2));
    delete(time(4), Long.MAX_VALUE);

    assertThat(listed(0, time(2))).containsExactly("b");
    assertThat(listed(time(2), time(4))).containsExactly("a", "b");
    assertThat(listed(time(4), Long.MAX_VALUE)).containsExactly("b");
  }

  @Test
  void quarantinedBlock_isReportedByDeletionsOfItsRange() {
    seal();
    SealedUnit block = Iterables.getOnlyElement(store.sealedStore().sealed());
    files.flipBit(block.path(), 8 * 30);
    assertThatThrownBy(() -> store.sealedStore().pack(block, files.path("/")))
        .isInstanceOf(CorruptFileException.class);

    assertThat(delete(0, Long.MAX_VALUE).unread())
        .singleElement()
        .asString()
        .contains("quarantined");
    assertThat(delete(time(600), Long.MAX_VALUE).unread()).isEmpty();
  }
}

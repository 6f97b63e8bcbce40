package io.heliograph.metricstore;

import static io.heliograph.metricstore.EvictedDay.TENANT;
import static io.heliograph.metricstore.StoreHarness.budget;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.SummaryRequest;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedUnit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Evicted blocks while the object store is unavailable, or their objects are missing or corrupt.
 */
class UnreadObjectTest {

  private static final long END = Long.MAX_VALUE;

  private final EvictedDay day = new EvictedDay();
  private final FileObjects objects = day.objects;
  private final SealedUnit unit = day.evict();

  /** Every kind of read, each returning its warnings. */
  private List<Supplier<List<Warning>>> reads() {
    SeriesQuery all = StoreHarness.everything();
    ExemplarQuery ofTrace =
        new ExemplarQuery(Filter.ALL, new OtlpBytes(EvictedDay.TRACE), 0, END, 9);
    ExemplarQuery ofSeries = new ExemplarQuery(Filter.ALL, OtlpBytes.EMPTY, 0, END, 9);
    SummaryRequest need = new SummaryRequest(new long[] {0, END}, false);
    return List.of(
        day::warnings,
        () ->
            day.store()
                .listMetrics(TenantScope.all(TENANT), "", 0, END, budget())
                .statistics()
                .warnings(),
        () ->
            day.store()
                .attributeKeys(TenantScope.all(TENANT), all, budget())
                .statistics()
                .warnings(),
        () ->
            day.store().usage(TenantScope.all(TENANT), 0, END, resource -> "", budget()).warnings(),
        () ->
            day.store()
                .cardinality(TenantScope.all(TENANT), 0, END, 1, budget())
                .statistics()
                .warnings(),
        () ->
            day.store()
                .listExemplars(TenantScope.all(TENANT), ofTrace, budget())
                .statistics()
                .warnings(),
        () ->
            day.store()
                .listExemplars(TenantScope.all(TENANT), ofSeries, budget())
                .statistics()
                .warnings(),
        this::readResources,
        () -> scan((reader, series) -> reader.read(series, points -> {})),
        () -> scan((reader, series) -> reader.times(series, times -> {})),
        () -> scan((reader, series) -> reader.summaries(series, need)));
  }

  private List<Warning> readResources() {
    ResourceSeriesVisitor visitor =
        new ResourceSeriesVisitor() {
          @Override
          public boolean series(Series series, SeriesPoints points) {
            return true;
          }

          @Override
          public void end(int resource, long seriesOmitted) {}
        };
    ResourceSeriesQuery query = new ResourceSeriesQuery(List.of(Filter.ALL), Set.of(), 0, END, 9);
    return day.store()
        .readSeriesOfResources(TenantScope.all(TENANT), query, budget(), visitor)
        .warnings();
  }

  private List<Warning> scan(BiConsumer<SeriesScan.Reader, SelectedSeries> action) {
    try (SeriesScan scan = day.store().scanSeries(TenantScope.all(TENANT), 0, END, budget())) {
      for (SelectedSeries series : scan.select(Filter.ALL)) {
        try (SeriesScan.Reader reader = scan.reader()) {
          action.accept(reader, series);
        }
      }
      return scan.statistics().warnings();
    }
  }

  /** The object store fails at each request of a read in turn. */
  @Test
  void read_thatLosesTheObjectStore_reportsItStopsRequestsAndLeavesNoState() {
    for (Supplier<List<Warning>> read : reads()) {
      day.harness.restart();
      objects.requests.set(0);
      assertThat(read.get()).isEmpty();
      int requests = objects.requests.get();
      assertThat(requests).isPositive();
      for (int request = 1; request <= requests; request++) {
        int first = request;
        day.harness.restart();
        objects.requests.set(0);
        objects.isUnavailable = () -> objects.requests.get() >= first;
        assertThat(read.get())
            .containsExactly(
                WarningKind.UNREADABLE.warning(
                    "object " + FileObjects.key(unit) + " can't be read: away"));
        assertThat(objects.requests).hasValue(first);
        objects.isUnavailable = () -> false;
        assertThat(read.get()).isEmpty();
        day.harness.requireAll();
      }
    }
  }

  @Test
  void read_afterTheTimeout_fetchesNoIndex() {
    AtomicLong nanos = new AtomicLong();
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofSeconds(1), 1 << 20, 1_000),
            new MemoryBudget(1 << 20),
            nanos::get);
    nanos.set(2_000_000_000L);
    assertThat(
            day.store()
                .listMetrics(TenantScope.all(TENANT), "", 0, END, budget)
                .statistics()
                .complete())
        .isFalse();
    assertThat(objects.requests).hasValue(0);
  }

  @Test
  void object_withAFlippedBit_isReportedOrHarmless_andTheStubStays() {
    Path data = objects.data(FileObjects.key(unit));
    int reported = 0;
    for (long bit = 0; bit < unit.sizeBytes() * 8; bit += 13) {
      objects.files.flipBit(data, bit);
      day.harness.restart();
      if (day.warnings().isEmpty()) {
        day.harness.requireAll();
      } else {
        reported++;
      }
      objects.files.flipBit(data, bit);
      assertThat(day.unit()).isEqualTo(unit);
    }
    assertThat(reported).isGreaterThan(100);
    day.harness.requireAll();
  }

  @Test
  void deletion_whileTheStoreIsUnavailable_countsAndCompletesAfterRecovery() {
    objects.isUnavailable = () -> true;
    day.send("a", day.harness.clock.unixNanos(), 1);
    CompletableFuture<DeletedSeries> both =
        day.harness.delete(TENANT, Filter.ALL, day.begin + EvictedDay.HOUR, END);
    day.idle();
    assertThat(both).isNotDone();
    assertThat(day.store().statistics().failure()).contains("can't be read: away");

    objects.isUnavailable = () -> false;
    day.harness.requireAll();
    day.idle();
    assertThat(both).isCompletedWithValue(new DeletedSeries(2, List.of()));
    assertThat(day.unit().items()).isEqualTo(2);
    assertThat(day.unit().remote()).isEmpty();
    assertThat(day.manifest().deletions()).isEmpty();
    assertThat(day.store().statistics().failure()).isEmpty();
    day.harness.requireAll();
  }

  @Test
  void deletion_pendingAtShutdown_resumesWithoutAFrame() {
    objects.isUnavailable = () -> true;
    var _ = day.delete("a");
    day.harness.restart();
    objects.isUnavailable = () -> false;
    day.idle();
    assertThat(day.unit().items()).isEqualTo(3);
    assertThat(day.unit().name()).isEqualTo(unit.name());
  }

  @Test
  void deletion_withAnInvalidRegex_isRejectedWithoutARequest() {
    Filter wrong = new Filter.Regex(Field.intrinsic("name"), "(");
    assertThat(day.harness.requestDeletion(TENANT, wrong, 0, END)).isCompletedExceptionally();
    assertThat(objects.requests).hasValue(0);
    day.harness.requireAll();
  }

  @Test
  void deletion_whoseObjectIsGone_endsWithTheNextRevisionOfAnotherServer() throws Exception {
    Files.delete(objects.data(FileObjects.key(unit)));
    CompletableFuture<DeletedSeries> outcome = day.delete("a");
    assertThat(day.warnings()).singleElement().asString().endsWith("gone");

    EvictedDay other = new EvictedDay(objects, true, Runnable::run);
    var _ = other.delete("a");
    RemoteObject next = objects.upload(other.store(), other.unit());
    assertThat(day.store().sealedStore().evict(unit, next, objects.summary(next))).isTrue();
    day.idle();
    assertThat(outcome).isCompleted();
    assertThat(day.manifest().deletions()).isEmpty();
    day.harness.requireAll();
  }

  @Test
  void corruptObject_blocksOnlyItsDay_untilRetentionDeletesIt() {
    objects.files.flipBit(objects.data(FileObjects.key(unit)), (unit.sizeBytes() - 90) * 8);
    day.send("a", day.begin + 1, 1);
    for (int i = 0; i < 3; i++) {
      day.send("a", day.harness.clock.unixNanos(), i);
      day.pass(Duration.ofHours(2));
    }
    day.pass(Duration.ofDays(1));
    assertThat(day.units()).extracting(SealedUnit::items).containsExactly(6L, 1L, 3L);
    assertThat(day.store().statistics().failure()).contains("frame checksum");
    assertThat(day.manifest().postponed()).hasSize(1);

    day.pass(Duration.ofDays(28));
    assertThat(day.unit().items()).isEqualTo(3);
    assertThat(day.store().statistics().failure()).isEmpty();
  }

  /**
   * The first late points justify a merge and the next one does not, although all together would.
   */
  @Test
  void postponedDay_isMergedAsIfItHadNotBeen() {
    EvictedDay calm = new EvictedDay();
    for (EvictedDay each : List.of(calm, day)) {
      for (int i = 0; i < 30; i++) {
        each.send("c", each.begin + i, i);
      }
      each.pass(Duration.ofHours(2));
    }
    day.evict();
    objects.isUnavailable = () -> true;
    for (EvictedDay each : List.of(calm, day)) {
      for (int i = 0; i < 5; i++) {
        each.send("d", each.begin + i, i);
      }
      each.pass(Duration.ofHours(2));
      each.send("e", each.begin, 1);
      each.pass(Duration.ofHours(4));
      each.harness.restart();
    }
    objects.isUnavailable = () -> false;
    day.idle();
    assertThat(calm.units()).extracting(SealedUnit::items).containsExactly(41L, 1L);
    assertThat(day.units().stream().map(FileObjects::key))
        .containsExactlyElementsOf(calm.units().stream().map(FileObjects::key).toList());
  }

  @Test
  void request_thatHangs_blocksNeitherFramesNorCheckpoints() {
    CompletableFuture<Boolean> requested = new CompletableFuture<>();
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    day.store().close();
    objects.isUnavailable =
        () -> {
          requested.complete(true);
          return answer.join();
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(MetricStore.BACKGROUND_THREADS)) {
      StoreHarness harness =
          new StoreHarness(StoreHarness.CONFIG, day::directory, threads, objects);
      harness.log.addAll(day.harness.log);
      harness.clock.advance(Duration.ofDays(2));
      CompletableFuture<DeletedSeries> outcome =
          harness.requestDeletion(TENANT, Filter.ALL, 0, END);
      try {
        tickUntilDone(harness, requested);
        harness.send(TENANT, Points.gauge("a", "m", Points.point(harness.clock.unixNanos(), 1)));
        CompletableFuture.runAsync(harness.store()::checkpoint)
            .orTimeout(1, TimeUnit.MINUTES)
            .join();
        assertThat(harness.store().consumer().checkpointedOffset(0)).isEqualTo(harness.log.size());
      } finally {
        answer.complete(false);
      }
      tickUntilDone(harness, outcome);
      assertThat(outcome.join().count()).isEqualTo(2);
      harness.store().close();
    }
  }

  /** Work that was requested during a checkpoint or a compaction starts at a later tick. */
  private static void tickUntilDone(StoreHarness harness, CompletableFuture<?> result) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          harness.tick();
          return result.isDone();
        });
  }
}

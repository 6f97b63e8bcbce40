package io.heliograph.metricstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Deletions while points are in the head, in increments and in sealed blocks. */
class DeletionTest {

  private static final String TENANT = "tenant";
  private static final byte[] TRACE = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};
  private static final Filter OF_A = Filter.equal(Field.intrinsic("service"), Value.of("a"));

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));

  private long now() {
    return harness.clock.unixNanos();
  }

  /** Sends one point per minute for each of two services. */
  private void send(int minutes) {
    for (int i = 0; i < minutes; i++) {
      harness.send(TENANT, Points.gauge("a", "m", Points.point(now(), i)));
      harness.send(TENANT, Points.counter("b", "m", Points.point(now(), i)));
      harness.clock.advance(Duration.ofMinutes(1));
    }
  }

  @Test
  void points_inAnyStage_areGoneImmediatelyAndAfterARestart() {
    long begin = now();
    send(10);
    harness.pass(Duration.ofHours(2));
    harness.store().checkpoint();
    send(10);
    harness.store().checkpoint();
    send(10);
    var _ = harness.delete(TENANT, OF_A, begin + 1, now() - Duration.ofMinutes(3).toNanos());
    harness.requireAll();
    harness.restart();
    harness.requireAll();
    var _ = harness.delete(TENANT, OF_A, 0, Long.MAX_VALUE);
    harness.requireAll();
  }

  @Test
  void points_thatComeLater_stay() {
    long time = now();
    harness.send(TENANT, Points.gauge("a", "m", Points.point(time, 1)));
    var _ = harness.delete(TENANT, OF_A, 0, Long.MAX_VALUE);
    harness.send(TENANT, Points.gauge("a", "m", Points.point(time, 2)));
    harness.requireAll();
    harness.store().checkpoint();
    harness.requireAll();
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    harness.restart();
    harness.requireAll();
    assertThat(harness.model(TENANT).series()).hasSize(1);
  }

  @Test
  void points_beforeCompactionAndAfterIt_areInNoResult() {
    OneAfterTheOther background = new OneAfterTheOther();
    StoreHarness other =
        new StoreHarness(StoreHarness.CONFIG, () -> files.path("/other"), background);
    MetricStore store = other.store();
    // Background work ends first, because the store waits for the tasks that it started.
    try (store;
        background) {
      for (int i = 0; i < 4; i++) {
        other.send(TENANT, traced(i % 2 == 0 ? "a" : "b", other.clock.unixNanos() + i));
        if (i == 1) {
          other.pass(Duration.ofHours(3));
          store.checkpoint();
          background.runWaiting();
        }
      }
      assertThat(other.delete(TENANT, OF_A, 0, Long.MAX_VALUE))
          .isCompletedWithValue(new DeletedSeries(1, List.of()));
      assertThat(new ManifestFile(files.path("/other")).read().deletions()).hasSize(1);
      assertThat(store.statistics().blockPoints()).isEqualTo(4);
      requireOnlyB(store);
      TenantScope all = TenantScope.all(TENANT);
      assertThat(store.volume(all, 0, Long.MAX_VALUE, StoreHarness.budget()).points()).isEqualTo(2);
      assertThat(
              store
                  .usage(all, 0, Long.MAX_VALUE, _ -> "", StoreHarness.budget())
                  .metrics()
                  .values())
          .extracting(SeriesUsage.Amount::points)
          .containsExactly(2L);
      background.runWaiting();
      requireOnlyB(store);
      assertThat(new ManifestFile(files.path("/other")).read().deletions()).isEmpty();
      assertThat(store.statistics().blockPoints()).isEqualTo(2);
    }
  }

  @Test
  void deletion_inALargeHistory_takesEffectAtOnce_andIsCountedByCompaction() throws IOException {
    OneAfterTheOther background = new OneAfterTheOther();
    StoreHarness other =
        new StoreHarness(StoreHarness.CONFIG, () -> files.path("/other"), background);
    MetricStore store = other.store();
    try (store;
        background) {
      NumberDataPoint[] points = new NumberDataPoint[4_100];
      Arrays.setAll(points, i -> Points.point(now(), 1, RandomMetrics.text("id", "" + i)));
      other.send(TENANT, Points.gauge("a", "m", points));
      other.pass(Duration.ofHours(3));
      store.checkpoint();
      background.runWaiting();

      CompletableFuture<DeletedSeries> outcome = other.delete(TENANT, OF_A, 0, Long.MAX_VALUE);

      assertThat(outcome).isNotDone();
      other.requireAll();
      background.runWaiting();
      assertThat(outcome).isCompletedWithValue(new DeletedSeries(points.length, List.of()));
      try (Stream<Path> left = Files.walk(files.path("/other"))) {
        assertThat(left).noneMatch(file -> file.toString().endsWith(".block"));
      }
    }
  }

  @Test
  void exemplars_areSelectedByTheirOwnAttributes_andTheirPointsStay() {
    OneAfterTheOther background = new OneAfterTheOther();
    StoreHarness other =
        new StoreHarness(StoreHarness.CONFIG, () -> files.path("/other"), background);
    MetricStore store = other.store();
    try (store;
        background) {
      sendWithUsers(other);
      other.pass(Duration.ofHours(3));
      store.checkpoint();
      background.runWaiting();
      sendWithUsers(other);
      String unit = store.sealedStore().sealed().getFirst().name();

      Filter ofKim = Filter.equal(Field.anyAttribute("user"), Value.of("kim"));
      var _ = other.delete(TENANT, Filter.and(OF_A, ofKim), 0, Long.MAX_VALUE);

      requireExemplars(store, 6);
      background.runWaiting();
      requireExemplars(store, 6);
      assertThat(new ManifestFile(files.path("/other")).read().deletions()).isEmpty();
      assertThat(store.statistics().blockPoints()).isEqualTo(4);
      assertThat(store.sealedStore().sealed().getFirst().name()).isEqualTo(unit + "-e3");
    }
  }

  private static void sendWithUsers(StoreHarness target) {
    NumberDataPoint.Builder point =
        Points.withExemplar(
            Points.withExemplar(Points.point(target.clock.unixNanos(), 1), TRACE), TRACE)
            .toBuilder();
    point
        .getExemplarsBuilder(0)
        .addFilteredAttributes(OtlpValues.attribute("user", OtlpValues.text("kim")));
    point
        .getExemplarsBuilder(1)
        .addFilteredAttributes(OtlpValues.attribute("user", OtlpValues.text("lee")));
    List.of("a", "b")
        .forEach(service -> target.send(TENANT, Points.counter(service, "m", point.build())));
  }

  private static void requireExemplars(MetricStore store, int count) {
    for (OtlpBytes trace : List.of(OtlpBytes.EMPTY, new OtlpBytes(TRACE))) {
      ExemplarQuery query = new ExemplarQuery(Filter.ALL, trace, 0, Long.MAX_VALUE, 10);
      assertThat(
              store
                  .listExemplars(TenantScope.all(TENANT), query, StoreHarness.budget())
                  .exemplars())
          .hasSize(count)
          .filteredOn(entry -> new String(entry.exemplar().array(), UTF_8).contains("kim"))
          .as("those of the service b")
          .hasSize(2);
    }
  }

  private static MetricsData traced(String service, long time) {
    return Points.counter(
        service, "of-" + service, Points.withExemplar(Points.point(time, 1), TRACE));
  }

  private static void requireOnlyB(MetricStore store) {
    List<String> found = new ArrayList<>();
    store.readSeries(
        TenantScope.all(TENANT),
        StoreHarness.everything(),
        StoreHarness.budget(),
        (series, points) -> found.add(series.metric().name() + " " + points.size()));
    assertThat(found).containsExactly("of-b 2");
    assertThat(
            store
                .listMetrics(TenantScope.all(TENANT), "", 0, Long.MAX_VALUE, StoreHarness.budget())
                .metrics())
        .extracting(entry -> entry.metric().name())
        .containsExactly("of-b");
    ExemplarQuery query =
        new ExemplarQuery(Filter.ALL, new OtlpBytes(TRACE), 0, Long.MAX_VALUE, 10);
    assertThat(
            store.listExemplars(TenantScope.all(TENANT), query, StoreHarness.budget()).exemplars())
        .hasSize(2)
        .allMatch(exemplar -> exemplar.series().metric().name().equals("of-b"));
    assertThat(
            store
                .cardinality(TenantScope.all(TENANT), 0, Long.MAX_VALUE, 10, StoreHarness.budget())
                .seriesCount())
        .isEqualTo(1);
  }

  @Test
  void deletion_thatCannotBeWritten_isRetriedLater() {
    send(3);
    files.failWhen(operation -> operation.kind() == FileOperation.Kind.FORCE, DiskFault.IO_ERROR);
    CompletableFuture<DeletedSeries> outcome = harness.delete(TENANT, OF_A, 0, Long.MAX_VALUE);
    assertThat(outcome).isNotDone();
    send(1);
    files.clearFaults();
    harness.store().checkpoint();
    assertThat(outcome).isCompletedWithValue(new DeletedSeries(1, List.of()));
    harness.requireAll();
    harness.restart();
    harness.requireAll();
  }

  @Test
  void deletion_ofNothing_isNotRemembered() {
    send(1);
    Filter unknown = Filter.equal(Field.intrinsic("service"), Value.of("c"));
    assertThat(harness.delete(TENANT, unknown, 0, Long.MAX_VALUE))
        .isCompletedWithValue(new DeletedSeries(0, List.of()));
    assertThat(harness.delete("nobody", OF_A, 0, Long.MAX_VALUE))
        .isCompletedWithValue(new DeletedSeries(0, List.of()));
    assertThat(new ManifestFile(files.path("/metrics")).read().deletions()).isEmpty();
  }

  @Test
  void invalidDeletion_isRejectedAndBlocksNothing() {
    send(1);
    Filter wrong = new Filter.Regex(Field.intrinsic("name"), "(");
    assertThat(harness.requestDeletion(TENANT, wrong, 0, Long.MAX_VALUE))
        .isCompletedExceptionally();
    send(1);
    harness.store().checkpoint();
    harness.requireAll();
  }
}

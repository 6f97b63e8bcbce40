package io.heliograph.metricstore;

import static io.heliograph.metricstore.EvictedDay.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.state.BlockFormat;
import io.heliograph.storage.Retention;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvictionTest {

  private final EvictedDay day = new EvictedDay();
  private final FileObjects objects = day.objects;

  private EvictedDay anotherServer() {
    return new EvictedDay(objects, true, Runnable::run);
  }

  @Test
  void blocks_ofADay_areFinalOnceTheyAreMerged() {
    assertThat(day.unit().isFinal()).isTrue();
    assertThat(day.unit().name()).isEqualTo("0-0-8-d20513");
    day.send("a", day.harness.clock.unixNanos(), 1);
    day.pass(Duration.ofHours(2));
    assertThat(day.units())
        .extracting(SealedUnit::name, SealedUnit::items, SealedUnit::isFinal)
        .containsExactly(tuple("0-0-8-d20513", 6L, true), tuple("0-10-11-w246172", 1L, false));
  }

  @Test
  void blocks_ofAnOldManifest_haveUniqueNames() {
    FrameRange all = new FrameRange(0, 0, day.harness.log.size(), 0);
    for (int i = 0; i < 2; i++) {
      day.send("a", day.harness.clock.unixNanos() - i * 2L * EvictedDay.HOUR, i);
      day.pass(Duration.ofHours(2));
    }
    day.store().close();
    Manifest now = day.manifest();
    List<BlockEntry> blocks = now.blocks().stream().map(block -> block.of(all)).toList();
    new ManifestFile(day.directory())
        .publish(new Manifest(now.log(), now.numbers(), 0, blocks, List.of()));
    day.harness.restart();
    assertThat(day.units()).extracting(SealedUnit::name).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void evict_toAnotherServersCopy_changesNeitherManifestNorResults() throws IOException {
    EvictedDay other = anotherServer();
    objects.upload(other.store(), other.unit());
    Manifest before = day.manifest();
    assertThat(other.manifest().blocks().getFirst().sequence())
        .isGreaterThan(before.numbers().sequence());
    long bytes = day.store().statistics().blockBytes();

    SealedUnit evicted = day.evict();
    day.harness.restart();
    assertThat(day.corruptions()).isEmpty();
    assertThat(objects.requests).hasValue(0);
    assertThat(day.unit()).isEqualTo(evicted);
    assertThat(day.manifest().blocks()).isEqualTo(before.blocks());
    assertThat(Files.size(evicted.path())).isLessThan(200);
    assertThat(day.store().statistics().blockBytes()).isEqualTo(bytes);

    day.send("a", day.begin, 99);
    day.pass(Duration.ofHours(2));
    day.harness.requireAll();
  }

  @Test
  void evict_whileTheBlockIsReadAndPacked_keepsOpenReadersValid() throws IOException {
    byte[] bytes = Files.readAllBytes(day.unit().path());
    Path scratch = Files.createDirectories(day.files.path("/scratch"));
    try (PackedUnit packed = day.store().sealedStore().pack(day.unit(), scratch).orElseThrow();
        SeriesScan scan =
            day.store()
                .scanSeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, StoreHarness.budget());
        SeriesScan.Reader reader = scan.reader()) {
      day.evict();
      List<Integer> sizes = new ArrayList<>();
      scan.select(Filter.ALL).forEach(each -> reader.read(each, read -> sizes.add(read.size())));
      assertThat(sizes).containsExactly(3, 3);
      assertThat(FileObjects.bytes(packed.data())).isEqualTo(bytes);
      assertThat(objects.requests).hasValue(0);
    }
  }

  @Test
  void unit_thatHasChanged_isNeitherPackedNorEvicted() throws Exception {
    SealedUnit before = day.unit();
    RemoteObject object = objects.upload(day.store(), before);
    SealedStore store = day.store().sealedStore();
    var _ = day.delete("a");
    assertThat(store.pack(before, day.files.path("/"))).isEmpty();
    assertThat(store.evict(before, object, objects.summary(object))).isFalse();
    assertThatThrownBy(() -> store.evict(day.unit(), object, objects.summary(object)))
        .hasMessageContaining("points: 6 (expected: 3)");

    SealedUnit after = day.unit();
    RemoteObject revised = objects.upload(day.store(), after);
    day.store().close();
    assertThat(store.evict(after, revised, objects.summary(revised))).isFalse();
  }

  @Test
  void evict_ofALocalBlockToACopyWithFewerPoints_isRejected() throws IOException {
    EvictedDay other = anotherServer();
    var _ = other.delete("a");
    RemoteObject fewer = objects.upload(other.store(), other.unit());
    assertThatThrownBy(
            () -> day.store().sealedStore().evict(day.unit(), fewer, objects.summary(fewer)))
        .hasMessageContaining("points: 3 (expected: 6)");
    day.harness.requireAll();
  }

  @Test
  void corruptBlock_isNotPacked_andAMergeWithoutItIsNotOffered() {
    long today = day.harness.clock.unixNanos();
    for (int i = 0; i < 3; i++) {
      day.send("a", day.harness.clock.unixNanos(), i);
      day.pass(Duration.ofHours(2));
    }
    SealedUnit middle = day.units().get(2);
    day.files.flipBit(middle.path(), 8 * 30);
    assertThatThrownBy(() -> day.store().sealedStore().pack(middle, day.files.path("/")))
        .isInstanceOf(CorruptFileException.class);
    assertThat(day.units()).hasSize(3).doesNotContain(middle);
    day.pass(Duration.ofDays(1));
    assertThat(day.store().statistics().blocks()).isEqualTo(2);
    assertThat(day.unit().lastUnixNanos()).isLessThan(today);
  }

  @Test
  void writeStub_ofALaterRevision_opensAndTakesTheDeletionWhenItComes() throws IOException {
    EvictedDay other = anotherServer();
    var _ = other.delete("a");
    RemoteObject object = objects.upload(other.store(), other.unit());
    Path path = day.unit().path();
    day.store().close();
    Files.delete(path);
    try (InputStream summary = Files.newInputStream(objects.summary(object))) {
      BlockFormat.INSTANCE.writeStub(path, object, summary);
    }
    Map<Path, RemoteObject> stubs = new HashMap<>();
    BlockFormat.INSTANCE.stubs(day.directory(), stubs::put);
    BlockFormat.INSTANCE.stubs(other.directory(), stubs::put);
    assertThat(stubs).isEqualTo(Map.of(path, object));
    assertThat(day.corruptions()).isEmpty();

    day.harness.restart();
    assertThat(FileObjects.key(day.unit())).isEqualTo(object.key());
    var _ = day.delete("a");
    day.harness.restart();
    day.harness.requireAll();
    assertThat(day.unit().remote()).contains(object);
    assertThat(day.manifest().blocks()).extracting(BlockEntry::pointCount).containsExactly(3L);
  }

  @Test
  void evictedBlock_pastRetention_isDeletedWithoutARequest() {
    Path stub = day.evict().path();
    day.pass(Duration.ofDays(30));
    assertThat(day.units()).isEmpty();
    assertThat(Files.exists(stub)).isFalse();
    assertThat(objects.requests).hasValue(0);
  }

  @Test
  void evictedBlock_countsTowardsTheSizeLimitWithItsData() {
    Retention tight = new Retention(Duration.ofDays(30), day.evict().sizeBytes() - 1);
    day.store().close();
    Duration hour = Duration.ofHours(1);
    MetricStoreConfig config = new MetricStoreConfig(tight, hour, 1 << 20, 9, 9, 9, hour, 1 << 20);
    try (MetricStore store =
        MetricStore.open(config, day.directory(), day.harness.clock, Runnable::run, objects)) {
      assertThat(store.sealedStore().sealed()).hasSize(1);
      store.checkpoint();
      assertThat(store.sealedStore().sealed()).isEmpty();
    }
  }

  @Test
  void snapshot_duringWhichABlockIsEvicted_hasItsStub(@TempDir Path root) throws IOException {
    StoreHarness harness =
        new StoreHarness(StoreHarness.CONFIG, () -> root.resolve("data"), Runnable::run, objects);
    day.harness.log.forEach(harness::append);
    try (MetricStore store = harness.store()) {
      store.checkpoint();
      StoreSnapshot snapshot =
          store.consumer().snapshot(new FileLinks(root.resolve("data"), root.resolve("copy")));
      snapshot.prepare();
      objects.evictAll(store);
      snapshot.prepare();
      snapshot.finish();
    }
    try (MetricStore copy =
        MetricStore.open(
            StoreHarness.CONFIG, root.resolve("copy"), harness.clock, Runnable::run, objects)) {
      assertThat(StoreHarness.read(copy, TENANT, StoreHarness.everything()))
          .isEqualTo(day.harness.model(TENANT).series());
      assertThat(objects.requests).hasPositiveValue();
    }
  }

  @Test
  void gaps_areThoseReported_alsoAfterARestart() {
    long from = day.harness.log.size();
    day.store()
        .consumer()
        .missing(new LogEntry.Gap(0, from, from + 1, GapReason.CORRUPT, "lost", 1, 2));
    day.pass(Duration.ofMinutes(1));
    day.harness.restart();
    assertThat(day.store().gaps()).extracting(LogEntry.Gap::fromOffset).containsExactly(from);
  }
}

package io.heliograph.storage.engine;

import static io.heliograph.storage.engine.EvictedStore.TENANT;
import static io.heliograph.storage.engine.EvictedStore.having;
import static io.heliograph.storage.engine.EvictedStore.hours;
import static io.heliograph.storage.engine.EvictedStore.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.directory.PartitionFormat;
import io.heliograph.storage.engine.directory.StoreVerifier;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StorageTotals;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class EvictionTest {

  private final FaultFileSystem files = FaultFileSystem.create();
  private final Path directory = files.path("/store");
  private final MemoryObjects objects =
      new MemoryObjects(FaultFileSystem.create().path("/scratch"));

  private EvictedStore open() {
    return new EvictedStore(directory, objects);
  }

  @Test
  void evictedStore_opensCountsAndSkipsPartitions_withoutARequest() throws IOException {
    StorageTotals holdings;
    Map<String, Long> counts;
    List<SealedUnit> local;
    try (EvictedStore store = open().fill()) {
      holdings = store.texts.store.storageTotals(TENANT);
      counts = store.texts.countByText(TENANT, TimeRange.ALL);
      local = store.units.sealed();
      store.evictAll();
    }
    try (EvictedStore store = open();
        SearchSnapshot snapshot = store.texts.store.snapshot(TenantScope.all(TENANT));
        SearchBudget budget = SearchBudget.unlimited(store.texts.memory, () -> 0)) {
      assertThat(store.texts.store.storageTotals(TENANT)).isEqualTo(holdings);
      assertThat(store.texts.countByText(TENANT, TimeRange.ALL)).isEqualTo(counts);
      assertThat(store.search(having("nobody's")).rows()).isEmpty();
      assertThat(snapshot.count(Candidates.ALL, TimeRange.ALL, budget).inRange()).isPositive();
      assertThat(StoreVerifier.verify(directory, Assertions::fail)).isEqualTo(local.size());
      assertThat(objects.reads()).isZero();

      assertThat(store.units.sealed())
          .allMatch(unit -> unit.remote().isPresent())
          .usingRecursiveFieldByFieldElementComparatorIgnoringFields("remote", "path")
          .isEqualTo(local);
      assertThat(store.unit(1).name())
          .isEqualTo("0-00000000000000000012-00000000000000000024-lane-0-of-1");
      assertThat(store.search(Candidates.ALL).rows()).containsExactlyInAnyOrderElementsOf(sent());
      assertThat(FileLinks.children(store.unit(0).path()))
          .map(file -> file.getFileName().toString())
          .containsExactly("manifest.json", "summary");
      assertThat(Files.readString(store.unit(0).path().resolve("manifest.json")))
          .contains("\"version\" : 2");
    }
  }

  @Test
  void scanAroundARange_skipsALargeHistory_andReportsIt() throws IOException {
    TimeRange last = new TimeRange(30_000, 40_000);
    try (EvictedStore store = open().fill().evictAll();
        SearchSnapshot snapshot = store.texts.store.snapshot(TenantScope.all(TENANT));
        SearchBudget budget = SearchBudget.unlimited(store.texts.memory, () -> 0)) {
      assertThat(snapshot.scanAround(last, Long.MAX_VALUE, "without the rows", budget).rest())
          .anyMatch(page -> page.summary().minLogOffset() == 0);
      assertThat(snapshot.missing()).isEmpty();
      assertThat(snapshot.scanAround(last, 0, "without the rows", budget).rest())
          .isNotEmpty()
          .allMatch(page -> page.summary().minLogOffset() >= 24);
      assertThat(Warning.texts(snapshot.missing()))
          .containsExactly("without the rows of evicted partitions outside the time range");
    }
  }

  @Test
  void searchThatBeganBefore_continuesWithTheLocalFiles() throws IOException {
    try (EvictedStore store = open().fill();
        SearchSnapshot before = store.texts.store.snapshot(TenantScope.all(TENANT))) {
      store.evictAll();
      assertThat(store.texts.read(before, Candidates.ALL, TimeRange.ALL))
          .containsExactlyInAnyOrderElementsOf(sent());
      assertThat(objects.reads()).isZero();
    }
  }

  /** Lucene reads a dozen files to open an index, and handles a failure in each differently. */
  @Test
  void anyFailedRead_isReported_andTheNextSearchIsComplete() throws IOException {
    Candidates text = having(sent().getFirst().text());
    EvictedStore.Answer whole;
    try (EvictedStore store = open().fill()) {
      whole = store.search(text);
      assertThat(store.evict(store.unit(0), objects.upload(store.units, store.unit(0)))).isTrue();
    }
    for (int sound = 0; ; sound++) {
      try (EvictedStore store = open()) {
        AtomicInteger left = new AtomicInteger(sound);
        objects.unavailableWhen(() -> left.decrementAndGet() < 0);
        EvictedStore.Answer answer = store.search(text);
        objects.unavailableWhen(() -> false);
        assertThat(store.search(text)).isEqualTo(whole);
        assertThat(store.texts.store.corrupt()).isEmpty();
        if (answer.equals(whole)) {
          assertThat(sound).isGreaterThan(1);
          return;
        }
        assertThat(answer.missing()).singleElement().asString().endsWith("can't be read: away");
      }
    }
  }

  @Test
  void flippedBit_inStubOrObject_hidesNoRowSilently() throws IOException {
    SplittableRandom random = Seeds.random("EvictionTest");
    SealedUnit unit;
    try (EvictedStore store = open().fill()) {
      assertThat(store.evict(store.unit(0), objects.upload(store.units, store.unit(0)))).isTrue();
      unit = store.unit(0);
    }
    for (int later = 1; later < EvictedStore.PARTITIONS; later++) {
      FileLinks.deleteTree(
          unit.path().resolveSibling(new PartitionId(0, 12L * later).directoryName()));
    }
    RemoteObject object = unit.remote().orElseThrow();
    Path summary = unit.path().resolve("summary");
    for (int round = 0; round < Integer.getInteger("heliograph.test.flippedBits", 30); round++) {
      int bit = random.nextInt(8 * (int) object.sizeBytes());
      objects.flipBit(object, bit);
      assertFoundOrReported(directory);
      objects.flipBit(object, bit);

      FaultFileSystem copy = files.processKill();
      copy.flipBit(copy.path(summary.toString()), random.nextLong(8 * Files.size(summary)));
      List<String> corruption = new ArrayList<>();
      StoreVerifier.verify(copy.path("/store"), corruption::add);
      assertThat(corruption).singleElement().asString().contains("summary");
      assertFoundOrReported(copy.path("/store"));
    }
  }

  /** Lucene would not notice, because it does not verify postings on read. */
  @Test
  void flippedBit_inThePostingsOfAnObject_isReported() throws IOException {
    try (EvictedStore store = open().fill()) {
      long postingsEnd = 0;
      for (Path file : FileLinks.children(store.unit(0).path().resolve("index"))) {
        postingsEnd += Files.size(file);
        if (file.toString().endsWith(".pst")) {
          break;
        }
      }
      store.evictAll();
      objects.flipBit(store.unit(0).remote().orElseThrow(), 8 * ((int) postingsEnd - 100));
      assertThat(store.search(having(sent().getFirst().text())).missing())
          .singleElement()
          .asString()
          .contains("crc32c of an index block");
    }
  }

  private void assertFoundOrReported(Path place) {
    try (EvictedStore store = new EvictedStore(place, objects)) {
      for (TextStore.Row row : sent()) {
        if (row.offset() < EvictedStore.PARTITION_FRAMES) {
          EvictedStore.Answer answer = store.search(having(row.text()));
          assertThat(answer.rows().contains(row) || !answer.missing().isEmpty())
              .as("%s", row)
              .isTrue();
        }
      }
    }
  }

  @Test
  void corruptPartition_isNotPacked_andAnotherOnesSummaryIsRejected() throws IOException {
    try (EvictedStore store = open().fill()) {
      MemoryObjects.Upload second = objects.upload(store.units, store.unit(1));
      assertThatThrownBy(() -> store.evict(store.unit(0), second))
          .hasMessageStartingWith("summary belongs to another partition: ");
      files.flipBit(store.unit(0).path().resolve("pages"), 8 * 40);
      assertThatThrownBy(() -> objects.upload(store.units, store.unit(0)))
          .isInstanceOf(CorruptFileException.class);
      assertThat(FileLinks.children(directory.resolve(TENANT))).hasSize(EvictedStore.PARTITIONS);
    }
  }

  @Test
  void unitThatHasChanged_orOfAClosedStore_isNotEvicted() throws IOException {
    EvictedStore store = open().fill();
    SealedUnit before = store.unit(0);
    MemoryObjects.Upload copy = objects.upload(store.units, before);
    var _ = store.texts.delete(TENANT, new TextDeletion(0));
    assertThat(store.units.sealed()).isEmpty();
    assertThat(store.units.pack(before, directory)).isEmpty();
    assertThat(store.evict(before, copy)).isFalse();
    store.settle();
    assertThat(store.unit(0).items()).isLessThan(before.items());
    assertThat(store.evict(before, copy)).isFalse();
    assertThatThrownBy(() -> store.evict(store.unit(0), copy))
        .hasMessageStartingWith("summary has the wrong row count: ");

    SealedUnit after = store.unit(0);
    MemoryObjects.Upload later = objects.upload(store.units, after);
    store.close();
    assertThat(store.evict(after, later)).isFalse();
  }

  @Test
  void retention_countsEvictedData_andAReplayBringsNothingBack() throws IOException {
    long sizeBytes;
    try (EvictedStore store = open().fill().evictAll()) {
      sizeBytes = store.units.sealed().stream().mapToLong(SealedUnit::sizeBytes).sum();
    }
    Retention retention = new Retention(Duration.ofDays(1), sizeBytes - 1);
    try (EvictedStore store =
        new EvictedStore(directory, TextStore.CONFIG.keeping(retention, 1), objects)) {
      store.texts.pass(hours(4));
      store.settle();
      assertThat(store.units.sealed()).map(SealedUnit::startOffset).containsExactly(12L, 24L);
      store.texts.pass(hours(30));
      store.settle();
    }
    try (EvictedStore store = open().fill()) {
      assertThat(store.texts.all(TENANT)).isEmpty();
    }
  }

  @Test
  void stubs_surviveARollBack_areLinkedToSnapshots_andWrittenByARestore() throws IOException {
    Path restored = files.path("/copy/store");
    try (EvictedStore store = open().fill()) {
      MemoryObjects.Upload first = objects.upload(store.units, store.unit(0));
      store.evictAll();
      store.texts.store.rollBack();
      assertThat(store.texts.all(TENANT)).containsExactlyInAnyOrderElementsOf(sent());

      StoreSnapshot snapshot = store.texts.store.snapshotFiles(new FileLinks(directory, restored));
      snapshot.prepare();
      snapshot.capture();
      snapshot.finish();
      Path place = restored.resolve(directory.relativize(store.unit(0).path()));
      FileLinks.deleteTree(place);
      try (InputStream summary = Files.newInputStream(first.summary())) {
        PartitionFormat.INSTANCE.writeStub(place, first.object(), summary);
      }
      Map<Path, RemoteObject> stubs = new HashMap<>();
      PartitionFormat.INSTANCE.stubs(restored, stubs::put);
      assertThat(stubs).hasSize(EvictedStore.PARTITIONS).containsEntry(place, first.object());
    }
    try (EvictedStore store = new EvictedStore(restored, objects)) {
      assertThat(store.texts.all(TENANT)).containsExactlyInAnyOrderElementsOf(sent());
    }
  }
}

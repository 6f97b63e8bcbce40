package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The state of a store while a deletion waits for the maintenance thread. */
class RunningDeletionTest {

  private static final TextDeletion DELETION = new TextDeletion(0);
  private static final String TENANT = EvictedStore.TENANT;

  private final FaultFileSystem files = FaultFileSystem.create();
  private final MemoryObjects objects = new MemoryObjects(files.path("/scratch"));
  private final EvictedStore store = new EvictedStore(files.path("/store"), objects).fill();

  @AfterEach
  void close() {
    store.close();
  }

  /** The result of a deletion that covers a range of frames. */
  private static DeletedRows result(long fromOffset, long toOffset) {
    return new DeletedRows(
        LongStream.range(fromOffset, toOffset)
            .boxed()
            .flatMap(offset -> TextStore.rowsOf(offset).stream())
            .filter(row -> DELETION.deletes(row.text()))
            .count(),
        List.of());
  }

  @Test
  void onlyEarlierPartitionsOfItsTenant_areWithheldFromTheArchive() {
    List<SealedUnit> all = store.units.sealed();

    var _ = store.texts.delete("other", DELETION);
    assertThat(store.units.sealed()).isEqualTo(all);

    LogPosition secondPartition = new LogPosition(0, EvictedStore.PARTITION_FRAMES);
    CompletableFuture<DeletedRows> outcome =
        store.texts.store.delete(TENANT, secondPartition, DELETION, () -> {});
    assertThat(store.units.sealed()).isEqualTo(all.subList(1, all.size()));
    assertThat(store.texts.store.isDeleting()).isTrue();

    store.settle();
    assertThat(outcome).isCompletedWithValue(result(0, EvictedStore.PARTITION_FRAMES));
    assertThat(store.texts.store.isDeleting()).isFalse();
  }

  @Test
  void stubsThatAreBeingRead_areNotReplaced_andTheirRowsAreCounted() throws IOException {
    MemoryObjects.Upload copy = objects.upload(store.units, store.unit(0));
    SealedUnit stub = store.evictAll().unit(0);
    CompletableFuture<DeletedRows> outcome = store.texts.delete(TENANT, DELETION);
    store.texts.store.work();

    assertThat(store.evict(stub, copy)).isFalse();

    store.settle();
    assertThat(outcome).isCompletedWithValue(result(0, EvictedStore.FRAMES));
  }

  @Test
  void unavailableObjectStore_isNotRequestedAgainAtOnce() throws IOException {
    store.evictAll();
    store.texts.workWhenIdle();
    objects.unavailableWhen(() -> true);
    var _ = store.texts.delete(TENANT, DELETION);
    store.settle();
    int reads = objects.reads();

    store.settle();

    assertThat(objects.reads()).isEqualTo(reads);
    assertThat(store.texts.store.isDeleting()).isFalse();
  }

  @Test
  void rollback_cancelsTheRewrite_andWithholdsThePartitionsUntilTheNextStep() throws IOException {
    List<SealedUnit> all = store.units.sealed();
    CompletableFuture<DeletedRows> outcome = store.texts.delete(TENANT, DELETION);
    store.texts.store.work();

    store.texts.store.rollBack();
    store.texts.runMaintenance();

    assertThat(outcome).isCompletedExceptionally();
    assertThat(store.units.sealed()).isEmpty();
    assertThat(FileLinks.children(files.path("/store/" + TENANT))).hasSameSizeAs(all);
    store.texts.workWhenIdle();
    assertThat(store.units.sealed()).isEqualTo(all);
    assertThat(store.texts.finishedDeletions).isZero();
  }

  @Test
  void livePartitionThatIsSealedDuringItsRewrite_stillLosesItsRows() {
    int first = EvictedStore.FRAMES;
    for (int offset = first; offset < first + 10; offset++) {
      store.texts.apply("live", offset, EvictedStore.hours(3));
    }
    CompletableFuture<DeletedRows> outcome = store.texts.delete("live", DELETION);
    store.texts.store.work();

    store.texts.pass(EvictedStore.hours(5));
    store.texts.store.checkpoint();
    store.settle();

    assertThat(store.texts.all("live")).isNotEmpty().noneMatch(row -> DELETION.deletes(row.text()));
    assertThat(outcome).isCompletedWithValue(result(first, first + 10));
  }
}

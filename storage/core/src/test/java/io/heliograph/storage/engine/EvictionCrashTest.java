package io.heliograph.storage.engine;

import static io.heliograph.storage.engine.EvictedStore.TENANT;
import static io.heliograph.storage.engine.EvictedStore.hours;
import static io.heliograph.storage.engine.EvictedStore.sent;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.LongMath;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Crashes at every file system operation of an eviction, or of a deletion from an evicted
 * partition. The partition is then in its old or its new state.
 */
class EvictionCrashTest {

  /** The number of a deletion's operations to crash at; all of an eviction's are tested. */
  private static final int CRASHES = Integer.getInteger("heliograph.test.crashes", 20);

  private static final TextDeletion DELETION = new TextDeletion(0);

  private final SplittableRandom random = Seeds.random("EvictionCrashTest");
  private final MemoryObjects objects =
      new MemoryObjects(FaultFileSystem.create().path("/scratch"));
  private final FaultFileSystem start = FaultFileSystem.create();
  private final List<TextStore.Row> rows =
      sent().stream().filter(row -> row.offset() < EvictedStore.PARTITION_FRAMES).toList();
  private boolean isAcknowledged;

  private interface Change {
    void make(EvictedStore store) throws IOException;
  }

  private EvictedStore open(FaultFileSystem files) {
    return new EvictedStore(files.path("/store"), objects);
  }

  private EvictedStore withOnePartition() {
    EvictedStore store = open(start);
    for (int offset = 0; offset < EvictedStore.PARTITION_FRAMES; offset++) {
      store.texts.apply(TENANT, offset, 0);
    }
    store.texts.pass(hours(1));
    store.settle();
    return store;
  }

  @Test
  void eviction_leavesThePartitionOrItsStub() throws IOException {
    MemoryObjects.Upload copy;
    try (EvictedStore store = withOnePartition()) {
      copy = objects.upload(store.units, store.unit(0));
    }
    crash(
        Integer.MAX_VALUE,
        store -> {
          isAcknowledged = store.evict(store.unit(0), copy);
          store.texts.runMaintenance();
        },
        store -> {
          assertThat(store.texts.all(TENANT)).containsExactlyInAnyOrderElementsOf(rows);
          assertThat(store.unit(0).remote().isPresent() || !isAcknowledged).isTrue();
        });
  }

  @Test
  void deletion_leavesTheStubOrThePartitionWithoutTheRows() throws IOException {
    withOnePartition().evictAll().close();
    List<TextStore.Row> kept = rows.stream().filter(row -> !DELETION.deletes(row.text())).toList();
    crash(
        CRASHES,
        store -> {
          LogPosition end = new LogPosition(0, EvictedStore.PARTITION_FRAMES);
          var _ = store.texts.store.delete(TENANT, end, DELETION, () -> isAcknowledged = true);
          store.settle();
        },
        store -> {
          boolean isStub = store.unit(0).remote().isPresent();
          assertThat(store.texts.all(TENANT))
              .containsExactlyInAnyOrderElementsOf(isStub ? rows : kept);
          assertThat(isStub && isAcknowledged).isFalse();
        });
  }

  private void crash(int most, Change change, Change check) throws IOException {
    long operations = run(start.processKill(), Long.MAX_VALUE, change);
    assertThat(isAcknowledged).isTrue();
    for (long round = 0; round < Math.min(most, operations); round++) {
      long at = most >= operations ? round : random.nextLong(operations);
      FaultFileSystem files = start.processKill();
      run(files, at, change);
      FaultFileSystem after =
          random.nextInt(4) == 0 ? files.processKill() : files.powerLoss(random.nextLong());
      try (EvictedStore store = open(after)) {
        assertThat(store.texts.store.corrupt()).as("stopped at %s", at).isEmpty();
        check.make(store);
        assertThat(FileLinks.children(after.path("/store/" + TENANT)))
            .containsExactly(store.unit(0).path());
      }
    }
  }

  /** Returns the operations that the change took. */
  private long run(FaultFileSystem files, long crashAt, Change change) {
    isAcknowledged = false;
    try (EvictedStore store = open(files)) {
      long before = files.operations();
      files.failOperation(LongMath.saturatedAdd(before, crashAt), DiskFault.CRASH);
      change.make(store);
      return files.operations() - before;
    } catch (IOException | StorageUnavailableException | UncheckedIOException e) {
      assertThat(files.hasCrashed()).as("%s", e).isTrue();
      return crashAt;
    }
  }
}

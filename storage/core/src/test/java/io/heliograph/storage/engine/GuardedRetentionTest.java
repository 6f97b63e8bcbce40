package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.time.GuardedClock;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Retention with a wrong clock and on a full disk. */
class GuardedRetentionTest {

  private static final Retention ONE_DAY = new Retention(Duration.ofDays(1), 0);
  private static final long MIN_FREE_BYTES = 1 << 20;
  private static final int FRAMES = 400;

  private final FaultFileSystem files = FaultFileSystem.create();
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final GuardedClock guarded =
      new GuardedClock(clock, clock::nanoTime, Duration.ofHours(1));
  private RetentionGuard guard;

  @BeforeEach
  void measureDisk() throws IOException {
    guard =
        new RetentionGuard(
            () -> guarded.read().earliest(), DiskSpace.of(files.path("/"), MIN_FREE_BYTES));
  }

  private TextStore open(Retention retention) {
    return new TextStore(
        files.path("/store"),
        TextStore.CONFIG.keeping(retention, 3),
        clock,
        null,
        RemoteObjects.NONE,
        guard);
  }

  private void fill(TextStore store, String tenant, long from) {
    for (long offset = from; offset < from + FRAMES; offset++) {
      store.apply(tenant, offset, clock.unixNanos());
    }
    store.publish();
    store.store.checkpoint();
  }

  /** Leaves an open partition of tenant a, and returns its size. */
  private long writeOpenPartition() {
    try (TextStore store = open(Retention.UNLIMITED)) {
      fill(store, "a", 0);
      return store.store.storageTotals("a").sizeBytes();
    }
  }

  private static void settle(TextStore store) {
    for (int round = 0; round < 2; round++) {
      store.store.work();
      store.runMaintenance();
    }
  }

  private void leaveFree(long bytes) {
    files.limitCapacity(files.usedBytes() + bytes);
  }

  @Test
  void deletion_continuesIfItsPartitionExpiresAndCanNoLongerBeRead() {
    TextDeletion texts = new TextDeletion(0);
    PageEdit failingInTheOldPartition =
        new PageEdit() {
          @Override
          public Candidates candidates() {
            return texts.candidates();
          }

          @Override
          public RowSet deleted(PageReader page, SearchBudget budget) {
            if (page.longs(TextRows.OFFSET).at(0) < FRAMES) {
              throw new StorageUnavailableException("dropped", new IOException());
            }
            return texts.deleted(page, budget);
          }

          @Override
          public void rewrite(PageReader page, RowSet kept, PageSink sink) {
            texts.rewrite(page, kept, sink);
          }
        };
    try (TextStore store = open(ONE_DAY)) {
      fill(store, "a", 0);
      clock.advance(Duration.ofHours(20));
      fill(store, "a", FRAMES);
      settle(store);
      var outcome = store.delete("a", failingInTheOldPartition);
      store.workWhenIdle();

      clock.advance(Duration.ofHours(10));
      store.pass(clock.unixNanos());
      for (int round = 0; round < 5; round++) {
        settle(store);
      }

      assertThat(outcome).isCompleted();
      assertThat(store.all("a")).isNotEmpty().noneMatch(row -> texts.deletes(row.text()));
    }
  }

  @Test
  void clockAhead_dropsNothingUntilTheDelayIsOver() {
    try (TextStore store = open(ONE_DAY)) {
      fill(store, "a", 0);
      List<TextStore.Row> before = store.all("a");
      clock.jump(Duration.ofDays(60));
      store.pass(clock.unixNanos());
      settle(store);
      assertThat(store.all("a")).hasSameSizeAs(before).isNotEmpty();

      clock.advance(Duration.ofHours(1));
      settle(store);

      assertThat(store.all("a")).isEmpty();
    }
  }

  @Test
  void age_dropsTheOpenPartition_withoutAFrameAndWithoutAFreeByte() {
    long sizeBytes = writeOpenPartition();
    leaveFree(0);
    long usedBytes = files.usedBytes();
    try (TextStore store = open(ONE_DAY)) {
      settle(store);
      assertThat(store.all("a")).isNotEmpty();

      clock.advance(Duration.ofDays(2));
      settle(store);

      assertThat(store.all("a")).isEmpty();
      assertThat(usedBytes - files.usedBytes()).isGreaterThan(sizeBytes / 2);
      leaveFree(1 << 30);
      fill(store, "a", FRAMES);
      assertThat(store.all("a")).isNotEmpty().allMatch(row -> row.offset() >= FRAMES);
    }
  }

  @Test
  void loweredSize_keepsTheNewestPagesOfTheOpenPartition() {
    long limitBytes = writeOpenPartition() / 2;
    leaveFree(MIN_FREE_BYTES - 1);
    long usedBytes = files.usedBytes();
    Retention lowered = new Retention(Duration.ZERO, limitBytes);
    List<TextStore.Row> kept;
    try (TextStore store = open(lowered)) {
      settle(store);
      kept = store.all("a");
      assertThat(store.store.storageTotals("a").sizeBytes()).isBetween(limitBytes / 2, limitBytes);
    }

    assertThat(kept)
        .containsAll(TextStore.rowsOf(FRAMES - 1))
        .allMatch(row -> row.offset() > FRAMES / 2);
    assertThat(files.usedBytes()).isLessThan(usedBytes - limitBytes / 2);
    try (TextStore store = open(lowered)) {
      fill(store, "a", 0);
      assertThat(store.all("a")).as("after a replay").containsExactlyInAnyOrderElementsOf(kept);
    }
  }

  @Test
  void tenantsLimit_leavesOtherOpenPartitionsAlone() {
    writeOpenPartition();
    try (TextStore store = open(new Retention(Duration.ZERO, 0, Map.of(), Map.of("b", 1L)))) {
      List<TextStore.Row> before = store.all("a");
      fill(store, "b", FRAMES);
      settle(store);

      assertThat(store.all("b")).isEmpty();
      assertThat(store.all("a")).hasSameSizeAs(before);
    }
  }

  @Test
  void partition_thatCouldNotBeSealed_isSealedWhenThereIsSpace_orDropped() {
    try (TextStore store = open(ONE_DAY)) {
      fill(store, "a", 0);
      clock.advance(Duration.ofHours(2));
      store.pass(clock.unixNanos());
      leaveFree(0);
      settle(store);
      assertThat(store.store.needsSealingRetry()).isFalse();
      leaveFree(1 << 30);
      settle(store);
      assertThat(store.store.needsSealingRetry()).isTrue();
      store.store.rollBack();
      settle(store);
      assertThat(store.store.sealedStore().sealed()).hasSize(1);

      fill(store, "b", FRAMES);
      clock.advance(Duration.ofDays(2));
      store.pass(clock.unixNanos());
      leaveFree(0);
      store.runMaintenance();
      settle(store);
      assertThat(store.all("b")).isEmpty();
    }
  }
}

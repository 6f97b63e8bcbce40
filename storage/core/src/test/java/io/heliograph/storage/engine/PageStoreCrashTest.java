package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Crashes at every file system operation, by power loss or kill. After a replay from its
 * checkpoint, the store returns every row once.
 */
class PageStoreCrashTest {

  private static final String TENANT = "a";
  private static final int FRAMES = 90;
  private static final int CRASHES =
      Integer.getInteger("heliograph.test.crashes", Rounds.of(15, 50));

  private final SplittableRandom random = Seeds.random("PageStoreCrashTest");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private long truncatedBelow;
  private int fed;

  /** Flushes, commits and seals; with a small size limit, it also drops partitions. */
  private void scenario(TextStore store) {
    while (fed < FRAMES) {
      store.apply(TENANT, fed, UnixNanos.of(clock.instant()));
      fed++;
      store.publish();
      if (fed % 13 == 0) {
        clock.advance(Duration.ofMinutes(fed % 39 == 0 ? 70 : 1));
        store.store.work();
      }
      if (fed % 20 == 0) {
        store.runMaintenance();
      }
      for (LogPosition position : store.store.checkpointed().positions()) {
        truncatedBelow = position.offset();
      }
    }
  }

  private TextStore open(FaultFileSystem files) {
    Path directory = files.path("/store");
    return new TextStore(directory, clock);
  }

  private long operationsOfScenario() {
    FaultFileSystem files = FaultFileSystem.create();
    run(files);
    return files.operations();
  }

  private void run(FaultFileSystem files) {
    truncatedBelow = 0;
    fed = 0;
    TextStore store = open(files);
    scenario(store);
    store.close();
  }

  @Test
  void store_stopped_anywhere_has_every_row_once() {
    long operations = operationsOfScenario();
    for (int round = 0; round < CRASHES; round++) {
      FaultFileSystem files = FaultFileSystem.create();
      long at = random.nextLong(operations);
      files.failOperation(at, DiskFault.CRASH);
      crash(files);
      FaultFileSystem after =
          random.nextInt(4) == 0 ? files.processKill() : files.powerLoss(random.nextLong());
      checkComplete(after, "stopped at operation " + at);
    }
  }

  /** A rename by a killed process without fsync is visible until power is lost. */
  @Test
  void store_killed_and_opened_loses_nothing_to_a_later_power_loss() {
    long operations = operationsOfScenario();
    for (int round = 0; round < CRASHES; round++) {
      FaultFileSystem files = FaultFileSystem.create();
      long at = random.nextLong(operations);
      files.failOperation(at, DiskFault.CRASH);
      crash(files);
      FaultFileSystem killed = files.processKill();
      FaultFileSystem after;
      try (TextStore store = open(killed)) {
        feedAgain(store);
        for (LogPosition position : store.store.checkpointed().positions()) {
          truncatedBelow = Math.max(truncatedBelow, position.offset());
        }
        after = killed.powerLoss(random.nextLong());
      }
      checkComplete(after, "killed at operation " + at);
    }
  }

  private void feedAgain(TextStore store) {
    for (long offset = truncatedBelow; offset < fed; offset++) {
      store.apply(TENANT, offset, UnixNanos.of(clock.instant()));
    }
    store.publish();
  }

  private void crash(FaultFileSystem files) {
    try {
      run(files);
    } catch (StorageUnavailableException | java.io.UncheckedIOException expected) {
      assertThat(files.hasCrashed()).isTrue();
    }
  }

  private void checkComplete(FaultFileSystem files, String description) {
    long acknowledged = fed;
    try (TextStore store = open(files)) {
      assertThat(store.store.corrupt()).as(description).isEmpty();
      feedAgain(store);
      List<TextStore.Row> expected = new ArrayList<>();
      for (long offset = 0; offset < acknowledged; offset++) {
        expected.addAll(TextStore.rowsOf(offset));
      }
      assertThat(sorted(store.all(TENANT))).as(description).isEqualTo(sorted(expected));
      store.store.checkpoint();
      store.runMaintenance();
      store.store.work();
      assertThat(sorted(store.all(TENANT))).as(description).isEqualTo(sorted(expected));
    }
  }

  private static List<TextStore.Row> sorted(List<TextStore.Row> rows) {
    return rows.stream()
        .sorted(
            Comparator.comparingLong(TextStore.Row::offset).thenComparingLong(TextStore.Row::time))
        .toList();
  }

  @Test
  void failed_operation_loses_nothing_after_a_restart() {
    long operations = operationsOfScenario();
    DiskFault[] faults = {DiskFault.IO_ERROR, DiskFault.NO_SPACE, DiskFault.TORN_WRITE};
    for (int round = 0; round < CRASHES; round++) {
      FaultFileSystem files = FaultFileSystem.create();
      DiskFault fault = faults[random.nextInt(faults.length)];
      long at = random.nextLong(operations);
      files.failOperation(at, fault);
      truncatedBelow = 0;
      fed = 0;
      TextStore store = null;
      try {
        store = open(files);
        scenario(store);
      } catch (StorageUnavailableException | java.io.UncheckedIOException expected) {
        // the store rejects further frames; it is closed and reopened
      }
      if (store != null) {
        closeQuietly(store);
      }
      files.clearFaults();
      checkComplete(files, fault + " at operation " + at);
    }
  }

  private static void closeQuietly(TextStore store) {
    try {
      store.close();
    } catch (StorageUnavailableException ignored) {
      // a failed store may fail to close as well
    }
  }
}

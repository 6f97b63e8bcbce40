package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Crashes at every file system operation of a deletion. After any replay, the store has each
 * remaining row once, and no row whose deletion it acknowledged.
 */
class DeletionCrashTest {

  private static final String TENANT = "a";
  private static final int FRAMES = 60;

  private final SplittableRandom random = Seeds.random("DeletionCrashTest");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));

  /** The requested deletions, in order; each applies to the data written before it. */
  private final List<RequestedDeletion> requested = new ArrayList<>();

  private long truncatedBelow;
  private int fed;

  private record RequestedDeletion(
      TextDeletion deletion, int belowOffset, CompletableFuture<DeletedRows> outcome) {

    boolean covers(TextStore.Row row) {
      return row.offset() < belowOffset && deletion.deletes(row.text());
    }

    boolean isAcknowledged() {
      return outcome.isDone() && !outcome.isCompletedExceptionally();
    }
  }

  private TextStore open(FaultFileSystem files) {
    return new TextStore(files.path("/store"), clock);
  }

  /** Deletes from live rows, from sealed partitions, and from what was deleted from before. */
  private void run(FaultFileSystem files) {
    truncatedBelow = 0;
    fed = 0;
    requested.clear();
    try (TextStore store = open(files)) {
      while (fed < FRAMES || !requested.getLast().outcome().isDone()) {
        store.apply(TENANT, fed, UnixNanos.of(clock.instant()));
        fed++;
        store.publish();
        if (fed % 15 == 0 && fed <= FRAMES) {
          clock.advance(Duration.ofMinutes(fed % 30 == 0 ? 70 : 1));
          TextDeletion deletion = new TextDeletion(fed / 15 % TextDeletion.RESIDUES);
          requested.add(new RequestedDeletion(deletion, fed, store.delete(TENANT, deletion)));
        }
        store.store.work();
        store.runMaintenance();
        for (LogPosition position : store.store.checkpointed().positions()) {
          truncatedBelow = position.offset();
        }
      }
    }
  }

  @Test
  void store_stopped_anywhere_keeps_the_other_rows_and_none_whose_deletion_was_acknowledged()
      throws IOException {
    FaultFileSystem whole = FaultFileSystem.create();
    run(whole);
    assertThat(requested).hasSize(4).allMatch(RequestedDeletion::isAcknowledged);
    assertThat(requested).allMatch(deletion -> deletion.outcome().join().count() > 0);
    check(whole, "not stopped");
    assertThat(FileLinks.children(whole.path("/store/" + TENANT)))
        .as("old partitions are deleted")
        .allMatch(child -> PartitionId.ofDirectoryName(child.getFileName().toString()).isPresent());
    for (int round = 0;
        round < Integer.getInteger("heliograph.test.crashes", Rounds.of(20, 50));
        round++) {
      FaultFileSystem files = FaultFileSystem.create();
      long at = random.nextLong(whole.operations());
      files.failOperation(at, DiskFault.CRASH);
      try {
        run(files);
      } catch (StorageUnavailableException | UncheckedIOException expected) {
        assertThat(files.hasCrashed()).isTrue();
      }
      FaultFileSystem after =
          random.nextInt(4) == 0 ? files.processKill() : files.powerLoss(random.nextLong());
      check(after, "stopped at operation " + at);
    }
  }

  private void check(FaultFileSystem files, String description) {
    try (TextStore store = open(files)) {
      assertThat(store.store.corrupt()).as(description).isEmpty();
      for (long offset = truncatedBelow; offset < fed; offset++) {
        store.apply(TENANT, offset, UnixNanos.of(clock.instant()));
      }
      store.publish();
      List<TextStore.Row> found = store.all(TENANT);
      assertThat(found).as(description).doesNotHaveDuplicates();
      List<TextStore.Row> sent = new ArrayList<>();
      for (long offset = 0; offset < fed; offset++) {
        sent.addAll(TextStore.rowsOf(offset));
      }
      assertThat(sent).as(description).containsAll(found);
      sent.removeAll(new HashSet<>(found));
      assertThat(sent)
          .as(description)
          .allMatch(row -> requested.stream().anyMatch(one -> one.covers(row)));
      assertThat(found)
          .as(description)
          .noneMatch(
              row -> requested.stream().anyMatch(one -> one.isAcknowledged() && one.covers(row)));
    }
  }
}

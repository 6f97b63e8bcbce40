package io.heliograph.documentstore;

import static io.heliograph.documentstore.FedStore.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.StorageException;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Two stores on the same log, one of them through power losses and failing disks: both have the
 * same documents, byte for byte, and the same outcomes.
 */
class DocumentStoreCrashTest {

  private static final int HISTORIES = Rounds.of(15, 60);
  private static final int FRAMES = 400;
  private static final int DOCUMENTS = 12;

  private final SplittableRandom random = Seeds.random("DocumentStoreCrashTest");

  @Test
  void interrupted_store_equals_an_uninterrupted_one() {
    for (int history = 0; history < HISTORIES; history++) {
      List<IngestFrame> log = frames();
      try (FedStore calm = new FedStore(FaultFileSystem.create().path("/calm"))) {
        feed(calm, log, 0, log.size());
        compare(interrupted(log), calm);
      }
    }
  }

  private List<IngestFrame> frames() {
    List<IngestFrame> frames = new ArrayList<>();
    List<UUID> requests = new ArrayList<>();
    for (int i = 0; i < FRAMES; i++) {
      DocumentKey key = FedStore.dashboard("d" + random.nextInt(DOCUMENTS));
      String json = random.nextInt(5) == 0 ? null : json();
      requests.add(
          random.nextInt(10) == 0 && i > 0
              ? requests.get(random.nextInt(i))
              : new UUID(random.nextLong() | 1, i));
      frames.add(
          new DocumentChange(key, random.nextInt(1 + i / DOCUMENTS), "p" + i, json)
              .toFrame(TENANT, i, requests.getLast()));
    }
    return frames;
  }

  /** Some that make files grow, none that compress well. */
  private String json() {
    int words = random.nextInt(8) == 0 ? 1_500 : 3;
    StringBuilder json = new StringBuilder("{\"title\": \"");
    for (int i = 0; i < words; i++) {
      json.append(Long.toHexString(random.nextLong()));
    }
    return json.append("\"}").toString();
  }

  private static void feed(FedStore fed, List<IngestFrame> log, int from, int to) {
    for (int i = from; i < to; i++) {
      fed.apply(log.get(i), i);
    }
  }

  private FedStore interrupted(List<IngestFrame> log) {
    FaultFileSystem disk = FaultFileSystem.create();
    long promised = 0;
    while (true) {
      disk.clearFaults();
      disk.failWhen(operation -> random.nextInt(12) == 0, DiskFault.IO_ERROR);
      disk.failOperation(disk.operations() + random.nextInt(250), DiskFault.CRASH);
      try {
        FedStore fed = new FedStore(disk.path("/documents"));
        assertThat(fed.store.consumer().checkpointedOffset(0))
            .as("checkpoint, whose frames the log may have dropped")
            .isGreaterThanOrEqualTo(promised);
        promised = fed.store.consumer().checkpointedOffset(0);
        int next = (int) promised;
        while (next < log.size()) {
          int end = Math.min(log.size(), next + random.nextInt(1, 30));
          feed(fed, log, next, end);
          commit(fed, disk);
          promised = fed.store.consumer().checkpointedOffset(0);
          next = end;
        }
        disk.clearFaults();
        fed.close();
        return new FedStore(disk.path("/documents"));
      } catch (StorageException e) {
        disk = random.nextBoolean() ? disk.powerLoss(random.nextLong()) : disk.processKill();
      }
    }
  }

  /** A failed disk operation is retried, as the store's agent does, or after more changes. */
  private void commit(FedStore fed, FaultFileSystem disk) {
    boolean isRetried = random.nextBoolean();
    do {
      try {
        fed.commit();
        return;
      } catch (StorageException e) {
        if (disk.hasCrashed()) {
          throw e;
        }
      }
    } while (isRetried);
  }

  private static void compare(FedStore found, FedStore expected) {
    for (int i = 0; i < DOCUMENTS; i++) {
      DocumentKey key = FedStore.dashboard("d" + i);
      List<DocumentVersion> versions = expected.store.versions(TENANT, key);
      assertThat(found.store.versions(TENANT, key)).isEqualTo(versions);
      for (DocumentVersion version : versions) {
        assertThat(found.store.read(TENANT, key, version.version()))
            .isEqualTo(expected.store.read(TENANT, key, version.version()));
      }
    }
  }

  /** A killed process may leave a file under its name whose name is not durable. */
  @Test
  void file_that_was_found_survives_the_next_power_loss() {
    int found = 0;
    for (int operation = 0; operation < 12; operation++) {
      FaultFileSystem disk = FaultFileSystem.create();
      FedStore killed = new FedStore(disk.path("/documents"));
      killed.put(FedStore.dashboard("kept"), 0, "{}");
      disk.failOperation(disk.operations() + operation, DiskFault.CRASH);
      try {
        killed.commit();
      } catch (StorageException e) {
        assertThat(disk.hasCrashed()).isTrue();
      }
      disk = disk.processKill();
      if (new FedStore(disk.path("/documents")).json(FedStore.dashboard("kept")) != null) {
        found++;
        for (int loss = 0; loss < 8; loss++) {
          FedStore left = new FedStore(disk.powerLoss(random.nextLong()).path("/documents"));
          assertThat(left.json(FedStore.dashboard("kept"))).isEqualTo("{}");
        }
      }
    }
    assertThat(found).isPositive();
  }

  /** A rename may report a failure and still take effect. */
  @Test
  void file_with_unknown_write_outcome_hides_no_later_commit() {
    FaultFileSystem disk = FaultFileSystem.create();
    FedStore fed = new FedStore(disk.path("/documents"));
    fed.put(FedStore.dashboard("kept"), 0, large(160_000));
    fed.put(FedStore.dashboard("busy"), 0, large(400_000));
    fed.commit();
    for (int version = 1; version <= TenantDocuments.VERSIONS_MAX; version++) {
      fed.put(FedStore.dashboard("busy"), version, "{}");
    }
    // The first fsynced file is the commit's; the second replaces a mostly obsolete file.
    AtomicInteger forced = new AtomicInteger();
    disk.failWhen(
        operation ->
            operation.kind() == FileOperation.Kind.FORCE_DIRECTORY && forced.incrementAndGet() == 2,
        DiskFault.IO_ERROR);
    fed.commit();
    assertThat(forced).hasValue(2);

    disk.clearFaults();
    AtomicInteger created = new AtomicInteger();
    disk.failWhen(
        operation ->
            operation.kind() == FileOperation.Kind.CREATE && created.incrementAndGet() == 2,
        DiskFault.CRASH);
    fed.put(FedStore.dashboard("late"), 0, "{}");
    fed.commit();
    assertThat(disk.hasCrashed()).isTrue();

    try (FedStore found = new FedStore(disk.processKill().path("/documents"))) {
      assertThat(found.json(FedStore.dashboard("late"))).isEqualTo("{}");
    }
  }

  private String large(int digits) {
    StringBuilder json = new StringBuilder("{\"title\": \"");
    while (json.length() < digits) {
      json.append(Long.toHexString(random.nextLong()));
    }
    return json.append("\"}").toString();
  }
}

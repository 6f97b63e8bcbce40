package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.common.collect.MoreCollectors;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.LogShipper;
import io.heliograph.archive.log.RunMarks;
import io.heliograph.archive.log.RunMarks.Ending;
import io.heliograph.archive.log.SharedLogShipper;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.archive.log.Shipping;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.time.ServerClock;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the archive's threads for one round each. */
final class ArchiveTest {

  private final VirtualClock time = new VirtualClock(Instant.parse("2026-06-01T00:10:00Z"));
  private final MemoryObjectStore bucket = new MemoryObjectStore();
  private final FaultyObjectStore network = FaultyObjectStore.of(bucket);
  private final FaultFileSystem disk = FaultFileSystem.create();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();

  @TempDir Path root;
  private FileIngestLog log;

  /** The pause after its first round for each thread of the archive that was started last. */
  private Map<Thread, Duration> pauses = Map.of();

  @BeforeEach
  void openLog() {
    log = log("/log");
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
  }

  /** All logs have the same identity, like the copies of a directory. */
  private FileIngestLog log(String directory) {
    return closedLater(
        FileIngestLog.open(
            Shipping.config(1 << 30),
            disk.path(directory),
            0,
            new SplittableRandom(1),
            time::nanoTime));
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    open.add(resource);
    return resource;
  }

  private void append() {
    assertThat(log.append(TestFrames.frame(1)).join()).isInstanceOf(AppendResult.Appended.class);
  }

  private Archive open(IngestLog source, boolean mayTakeOver) throws IOException {
    return closedLater(Archive.open(network, TextServer.CONFIG, root, source, mayTakeOver));
  }

  /** Returns when both threads have done a round, and wait for the archive to close. */
  private Archive start(Archive archive, Optional<SharedLogShipper.Source> shared)
      throws IOException, InterruptedException {
    TextServer server = closedLater(new TextServer(root, network, bucket, time));
    server.holdsLease = true;
    server.units.write(1, List.of("row"));
    Map<Thread, Duration> pauses = new ConcurrentHashMap<>();
    CountDownLatch paused = new CountDownLatch(2);
    ServerClock clock =
        new ServerClock() {
          @Override
          public Instant instant() {
            return time.instant();
          }

          @Override
          public long nanoTime() {
            return time.nanoTime();
          }

          @Override
          public boolean awaitNextRound(CountDownLatch closing, Duration interval) {
            pauses.put(Thread.currentThread(), interval);
            paused.countDown();
            return ServerClock.super.awaitNextRound(closing, Duration.ofDays(1));
          }
        };
    archive.start(server, shared, clock, rounds::incrementAndGet);
    assertThat(paused.await(1, TimeUnit.MINUTES)).isTrue();
    this.pauses = pauses;
    return archive;
  }

  private Archive start() throws IOException, InterruptedException {
    return start(open(log, false), Optional.empty());
  }

  private long shippedOffset() throws IOException {
    return ShippedObjects.list(bucket, ArchiveKeys.log(1)).endOffset();
  }

  private Ending ending() throws IOException {
    return new RunMarks(bucket, 1).ending(shippedOffset());
  }

  @Test
  void firstRound_uploadsUnitsASnapshotAndTheLog() throws Exception {
    append();
    Archive archive = open(log, false);
    assertThat(archive.progress()).isEqualTo(ArchiveProgress.UNKNOWN);

    start(archive, Optional.empty());

    assertThat(TextServer.restored(bucket, root, Long.MAX_VALUE))
        .contains(Map.of(1, List.of("row")));
    assertThat(archive.progress().newestSnapshot()).contains(time.instant());
    assertThat(archive.shipper().map(LogShipper::shippedOffset)).contains(1L);
    assertThat(ArchiveVerifier.verify(bucket, Map.of(), finding -> fail(finding)))
        .isEqualTo(new ArchiveVerifier.Counts(1, 1, 1));
    assertThat(rounds).hasValue(1);
  }

  @Test
  void log_isShippedEveryFourSeconds_includingTheTimeOfTheUpload() throws Exception {
    append();
    time.advance(Duration.ofMinutes(1));
    network.follow((_, operation, key) -> {
      if (operation == Operation.PUT && key.contains("/log/")) {
        time.advance(Duration.ofSeconds(1));
      }
      return Fate.PASS;
    });

    start();

    assertThat(pauses.values())
        .containsExactlyInAnyOrder(Duration.ofSeconds(3), Duration.ofSeconds(10));
  }

  @Test
  void close_shipsTheRestOfTheLog_recordsACleanStop_andEndsTheThreads() throws Exception {
    Archive archive = start();
    append();
    assertThat(ending()).isEqualTo(Ending.OPEN);

    archive.close();

    assertThat(shippedOffset()).isEqualTo(1);
    assertThat(ending()).isEqualTo(Ending.CLEAN);
    assertThat(pauses.keySet()).noneMatch(Thread::isAlive);
    assertThat(archive.shipNow()).isFalse();
  }

  @Test
  void close_whileUploadsFail_recordsNoCleanStop() throws Exception {
    Archive archive = start();
    append();
    network.follow((_, _, key) -> key.contains("/log/") ? Fate.FAIL : Fate.PASS);

    archive.close();

    assertThat(ending()).isEqualTo(Ending.OPEN);
  }

  @Test
  void shipNow_failsWhileTheStoreIsUnavailable_andThenSucceeds() throws Exception {
    Archive archive = open(log, false);
    append();

    network.setUnavailable(true);
    assertThat(archive.shipNow()).isFalse();
    assertThat(archive.isShippingFailing()).isTrue();
    assertThat(archive.isSuperseded()).isFalse();

    network.setUnavailable(false);
    assertThat(archive.shipNow()).isTrue();
    assertThat(archive.isShippingFailing()).isFalse();
    assertThat(shippedOffset()).isEqualTo(1);
  }

  @Test
  void shipNow_failsIfTheLastFrameIsLost() throws Exception {
    Archive archive = open(log, false);
    append();
    append();
    disk.flipBit(disk.path("/log/0000000000000001.segment"), 8 * (log.statistics().bytes() - 9));

    assertThat(archive.shipNow()).isFalse();
    assertThat(shippedOffset()).isEqualTo(1);
  }

  @Test
  void shipNow_failsIfARestoredServerTakesOverDuringTheUpload() throws Exception {
    Archive archive = open(log, false);
    append();
    network.follow((_, operation, key) -> {
      if (operation == Operation.PUT && key.contains("/log/")) {
        bucket.create(
            ArchiveKeys.timeline(2), new Timeline(2, new UUID(2, 2), new UUID(2, 2), 0).encode());
      }
      return Fate.PASS;
    });

    assertThat(archive.shipNow()).isFalse();
    assertThat(archive.isSuperseded()).isTrue();
  }

  @Test
  void processThatStartsLater_endsTheUploadsOfTheFirst() throws Exception {
    append();
    Archive first = open(log, false);
    assertThat(first.shipNow()).isTrue();
    assertThat(open(log, false).shipNow()).isTrue();
    append();

    assertThat(first.shipNow()).isFalse();
    assertThat(first.isSuperseded()).isTrue();
    assertThat(shippedOffset()).isEqualTo(1);
  }

  @Test
  void copyThatLacksShippedFrames_writesNothing_andReportsItsUnits() throws Exception {
    append();
    Archive original = open(log, false);
    assertThat(original.shipNow()).isTrue();
    List<String> before = bucket.keys();

    Archive copy = start(open(log("/copy"), false), Optional.empty());
    copy.close();

    assertThat(bucket.keys()).isEqualTo(before);
    assertThat(copy.progress().errors().get("check"))
        .returns(Remedy.LEAVE_ARCHIVE, Blocker::remedy);
    assertThat(copy.progress().units()).containsOnlyKeys(TextUnits.TENANT);
    assertThat(original.shipNow()).isTrue();
  }

  @Test
  void copyThatLacksShippedFrames_replacesTheOriginalWithTakeOver() throws Exception {
    append();
    Archive original = open(log, false);
    assertThat(original.shipNow()).isTrue();

    Archive copy = start(open(log("/copy"), true), Optional.empty());

    assertThat(copy.isSuperseded()).isFalse();
    assertThat(original.shipNow()).isFalse();
  }

  /** In a copy, the creation time of the file differs from its name. */
  private void makeDirectoryACopy() throws IOException {
    Path identity =
        FileLinks.children(root).stream()
            .filter(file -> file.getFileName().toString().startsWith(DirectoryIdentity.FILE_PREFIX))
            .collect(MoreCollectors.onlyElement());
    Files.move(identity, root.resolve(DirectoryIdentity.FILE_PREFIX + 1));
  }

  @Test
  void copiedDirectory_needsTakeOverOnce() throws Exception {
    open(log, false);
    makeDirectoryACopy();

    assertThatThrownBy(() -> open(log, false))
        .isInstanceOf(Timelines.TakeOverRequiredException.class);
    assertThatThrownBy(() -> Timelines.enterNewLog(bucket, root, new UUID(2, 2), true, false))
        .isInstanceOf(Timelines.TakeOverRequiredException.class);

    open(log, true);
    assertThatCode(() -> open(log, false)).doesNotThrowAnyException();
  }

  @Test
  void restart_needsNoObjectStore() throws Exception {
    open(log, false);
    network.setUnavailable(true);

    assertThat(open(log, false).config()).isEqualTo(TextServer.CONFIG);
  }

  @Test
  void storeWithoutCreateOnlyWrites_isRejectedAtTheFirstStart() {
    bucket.acceptsEveryCreate = true;

    assertThatThrownBy(() -> open(log, false)).hasMessageContaining("does not honour create-only");
    assertThat(bucket.keys()).isEmpty();
  }

  @Test
  void storeWithoutCreateOnlyWrites_getsNoCommitAfterARestart() throws Exception {
    open(log, false);
    bucket.acceptsEveryCreate = true;

    Archive archive = start();

    assertThat(archive.progress().errors().get("check"))
        .asString()
        .contains("does not honour create-only");
    assertThat(bucket.keys(".commit")).isEmpty();
  }

  @Test
  void sharedLog_isShippedByACopyToo_andRecordsNoStop() throws Exception {
    IngestLog shared = new ForwardingLog(log) {};
    open(shared, false);
    makeDirectoryACopy();
    append();
    Archive archive = open(shared, false);
    assertThat(archive.shipNow()).as("before the start").isFalse();

    start(archive, Optional.of(new SharedLogShipper.Source(shared, 0, 1, () -> true)));
    assertThat(shippedOffset()).isEqualTo(1);
    append();
    assertThat(archive.shipNow()).isTrue();
    append();
    archive.close();

    assertThat(shippedOffset()).isEqualTo(3);
    assertThat(ending()).isEqualTo(Ending.UNRECORDED);
  }
}

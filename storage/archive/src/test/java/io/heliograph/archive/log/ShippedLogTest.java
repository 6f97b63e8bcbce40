package io.heliograph.archive.log;

import static io.heliograph.archive.log.Shipping.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedLogTest {

  @TempDir Path directory;
  private Shipping shipping;

  @BeforeEach
  void open() throws IOException {
    shipping = new Shipping(directory);
  }

  @AfterEach
  void close() {
    shipping.close();
  }

  private void ship(int frames) throws IOException {
    shipping.append(frames);
    shipping.shipper.ship();
  }

  @Test
  void open_untilEachTime_endsBeforeTheFirstLaterFrame() throws IOException {
    for (long id : new long[] {10, 13, 11, 12, 16, 14, 18, 15, 20, 21, 19, 22}) {
      shipping.appendNumber(id);
    }
    shipping.shipper.ship();
    for (long from : new long[] {0, 5}) {
      for (long until = 1_009; until <= 1_022; until++) {
        long end = from;
        while (end < 12 && shipping.received(end) <= until) {
          end++;
        }
        assertEnd(from, until, end);
      }
    }
  }

  private void assertEnd(long from, long until, long end) throws IOException {
    try (ShippedLog log = shipping.open(from, until)) {
      assertThat(log.endOffset(0)).isEqualTo(end);
      assertThat(LogContents.read(log, from))
          .isEqualTo(
              new LogContents(shipping.acknowledged.subMap(from, true, end, false), List.of()));
      assertThat(log.lastReceivedUnixNanos().orElse(0))
          .isEqualTo(end == from ? 0 : shipping.received(end - 1));
    }
  }

  @Test
  void open_nothingFromTheOffsetOn_isEmpty() throws IOException {
    assertEnd(0, Long.MAX_VALUE, 0);
    ship(3);
    assertEnd(7, Long.MAX_VALUE, 7);
  }

  @Test
  void reader_ofSomeKinds_receivesOnlyThose() throws IOException {
    ship(30);
    try (ShippedLog log = shipping.open(0, Long.MAX_VALUE)) {
      Set<FrameKind> kinds = Set.of(FrameKind.LOGS, FrameKind.TIME);
      assertThat(LogContents.read(log, 4, kinds))
          .isEqualTo(LogContents.read(shipping.log, 4, kinds));
      assertThat(log.append(TestFrames.frame(1)).join()).isInstanceOf(AppendResult.Rejected.class);
    }
  }

  @Test
  void reader_beforeTheStart_getsAGap() throws IOException {
    ship(6);
    try (ShippedLog log = shipping.open(4, Long.MAX_VALUE)) {
      assertThat(LogContents.read(log, 1).gaps())
          .containsExactly(
              new LogEntry.Gap(
                  0,
                  1,
                  4,
                  GapReason.TRUNCATED,
                  "the object store has the log only from offset 4",
                  0,
                  shipping.received(4)));
    }
  }

  @Test
  void reader_objectIsMissing_getsAGapThatVerifyReports() throws IOException {
    ship(2);
    ship(2);
    ship(2);
    for (ShippedObject object : shipping.objects().all()) {
      if (object.settledOffset() == 2) {
        shipping.bucket.delete(object.key());
      }
    }

    assertThat(shipping.shipped().gaps())
        .containsExactly(
            new LogEntry.Gap(
                0,
                2,
                4,
                GapReason.TRUNCATED,
                "not shipped, from offset 2",
                shipping.received(1),
                shipping.received(4)));
    assertThat(shipping.verify())
        .isEqualTo(new Shipping.Verdict(4, List.of(PREFIX + ": no object has offsets [2, 4)")));
  }

  @Test
  void reader_corruptionThatAnotherObjectCovers_losesNothing() throws IOException {
    shipping.append(1);
    shipping.store.follow(Plan.at(1, Fate.LOSE_RESPONSE));
    assertThatThrownBy(shipping.shipper::ship).isInstanceOf(IOException.class);
    ship(1);
    ShippedObject longer = shipping.objects().all().getLast();
    byte[] bytes = shipping.bytesOf(longer);
    bytes[150]++;
    shipping.replace(longer, bytes);

    assertThat(shipping.shipped()).isEqualTo(new LogContents(shipping.acknowledged, List.of()));
    assertThat(shipping.verify())
        .isEqualTo(
            new Shipping.Verdict(
                2, List.of(longer.key() + ": corrupt at byte 128, frames lost: 1")));
  }

  @Test
  void reader_storeFails_retriesAndThenThrows() throws IOException {
    ship(1);
    ship(1);
    shipping.store.follow(Plan.at(shipping.store.calls(), Fate.FAIL));
    try (ShippedLog log = shipping.open(0, Long.MAX_VALUE);
        LogReader reader = log.openReader(0, 0)) {
      long calls = shipping.store.calls();
      shipping.store.setUnavailable(true);
      assertThatThrownBy(() -> reader.poll(Duration.ofMinutes(1)))
          .isInstanceOf(UncheckedIOException.class);
      assertThat(shipping.store.calls() - calls).isEqualTo(UploadRetries.ATTEMPTS);

      shipping.store.setUnavailable(false);
      assertThat(reader.poll(Duration.ofMinutes(1))).isInstanceOf(LogEntry.Delivered.class);
      assertThat(reader.nextOffset()).isEqualTo(1);
    }
  }

  @Test
  void readers_atDifferentSpeeds_shareEachDownloadInBoundedSpace() throws IOException {
    ship(120);
    long reads = shipping.bucket.requests().reads();
    try (ShippedLog log = shipping.open(0, Long.MAX_VALUE);
        LogReader fast = log.openReader(0, 0);
        LogReader slow = log.openReader(0, 0)) {
      while (slow.nextOffset() < 120) {
        for (int i = 0; i < 20; i++) {
          fast.poll(Duration.ZERO);
        }
        assertThat(fast.nextOffset() - slow.nextOffset()).isLessThan(60);
        assertThat(scratchBytes()).isLessThan(Shipping.LIMITS.scratchBytes() + 5_000);
        slow.poll(Duration.ofMinutes(1));
      }
      while (fast.nextOffset() < 120) {
        fast.poll(Duration.ofMinutes(1));
      }
    }
    assertThat(shipping.bucket.requests().reads() - reads).isEqualTo(shipping.objects().count());
    assertThat(shipping.scratch).isEmptyDirectory();
  }

  private long scratchBytes() throws IOException {
    try (Stream<Path> files = Files.walk(shipping.scratch)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @Test
  void list_foreignKeys_areSkippedUnlessTheyLookLikeFrames() throws IOException {
    ship(1);
    shipping.bucket.put(PREFIX + "notes.txt", Content.of(new byte[1]));
    assertThat(shipping.objects().count()).isEqualTo(1);

    shipping.bucket.put(PREFIX + "1-2.frames", Content.of(new byte[1]));
    assertThatThrownBy(shipping::objects)
        .hasMessageStartingWith("invalid key of an uploaded log object: " + PREFIX + "1-2.frames");
    assertThat(shipping.verify().corruption()).hasSize(2);
  }

  @Test
  void log_hasOnePartition_andTheSizeOfTheObjectsThatAReplayReads() throws IOException {
    for (int object = 0; object < 4; object++) {
      ship(1);
    }
    List<ShippedObject> objects = shipping.objects().all();

    try (ShippedLog log = shipping.open(1, shipping.received(2))) {
      assertThat(log.startOffset(0)).isEqualTo(1);
      assertThat(log.statistics().bytes())
          .isEqualTo(objects.get(1).sizeBytes() + objects.get(2).sizeBytes());
      assertThat(log.partitions()).isEqualTo(1);
      assertThatIllegalArgumentException().isThrownBy(() -> log.openReader(1, 0));
      assertThatIllegalArgumentException().isThrownBy(() -> log.openReader(0, -1));
    }
  }

  @Test
  void open_toATime_downloadsOnlyTheObjectsAtThatTime() throws IOException {
    for (int object = 0; object < 8; object++) {
      ship(1);
    }
    long reads = shipping.bucket.requests().reads();

    shipping.open(0, shipping.received(2)).close();

    assertThat(shipping.bucket.requests().reads() - reads).isBetween(1L, 2L);
  }

  @Test
  void reader_atTheEnd_waitsUntilItIsWokenUp() throws Exception {
    ship(1);
    try (ShippedLog log = shipping.open(0, Long.MAX_VALUE);
        LogReader reader = log.openReader(0, 1)) {
      FutureTask<LogEntry> poll = new FutureTask<>(() -> reader.poll(Duration.ofMinutes(1)));
      Thread thread = Thread.ofPlatform().daemon().start(poll);
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> poll.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
      assertThat(poll).isNotDone();

      reader.wakeUp();

      assertThat(poll.get()).isEqualTo(LogEntry.Nothing.NOTHING);
    }
  }

  @Test
  void verify_leavesNoFiles() throws IOException {
    ship(1);

    assertThat(shipping.verify().frames()).isEqualTo(1);
    assertThat(shipping.scratch).isEmptyDirectory();
  }
}

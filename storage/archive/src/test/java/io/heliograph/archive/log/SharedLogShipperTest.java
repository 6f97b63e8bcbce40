package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Sets;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers ship one log, in rounds of 4 s. */
class SharedLogShipperTest {

  private static final Duration ROUND = Duration.ofSeconds(4);

  /** Frames of this kind stand for the marks and superseded frames of a topic. */
  private static final FrameKind HIDDEN = FrameKind.LANES;

  private static final Set<FrameKind> VISIBLE = EnumSet.range(FrameKind.TRACES, FrameKind.DOCUMENT);

  private Shipping shipping;
  private FaultyObjectStore firstStore;
  private SharedLogShipper first;
  private SharedLogShipper second;
  private int leader = 1;
  private long snapshotOffset;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    shipping = new Shipping(directory);
    firstStore = FaultyObjectStore.of(shipping.bucket);
    first = shipper(1, firstStore, 0);
    second = shipper(2, shipping.store, 0);
  }

  @AfterEach
  void stop() {
    first.close();
    second.close();
    shipping.close();
  }

  private SharedLogShipper shipper(int server, ObjectStore store, long neededOffset) {
    IngestLog shared =
        new ForwardingLog(shipping.log) {
          @Override
          public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
            return super.openReader(partition, fromOffset, Sets.difference(kinds, Set.of(HIDDEN)));
          }
        };
    return new SharedLogShipper(
        store,
        Shipping.PREFIX,
        new SharedLogShipper.Source(shared, neededOffset, 1, () -> leader == server),
        () -> snapshotOffset,
        ROUND,
        shipping.clock::nanoTime);
  }

  /** Appends frames of every kind, the last of them visible, then lets the shippers run. */
  private void round(SharedLogShipper... running) throws IOException {
    shipping.append(FrameKind.LANES.code());
    shipping.clock.advance(ROUND);
    for (SharedLogShipper shipper : running) {
      shipper.ship();
    }
  }

  private void assertShippedUntil(long endOffset) throws IOException {
    try (ShippedLog shipped = shipping.open(0, Long.MAX_VALUE)) {
      LogContents contents = LogContents.read(shipped, 0, VISIBLE);
      assertThat(contents.gaps()).isEmpty();
      assertThat(contents.ids().headMap(endOffset))
          .isEqualTo(LogContents.read(shipping.log, 0, VISIBLE).ids().headMap(endOffset));
    }
    assertThat(shipping.verify().corruption()).isEmpty();
  }

  @Test
  void healthyLeader_isTheOnlyOneToUpload_andTheOtherFollowsItsProgress() throws IOException {
    for (int round = 0; round < 20; round++) {
      round(second, first);
    }

    assertShippedUntil(shipping.log.endOffset(0));
    assertThat(shipping.objects().count()).isEqualTo(20);
    assertThat(first.oldestWaitingUnixNanos()).isEmpty();
    assertThat(second.oldestWaitingUnixNanos())
        .hasValue(shipping.received(second.shippedOffset() - 1));
    assertThat(shipping.log.endOffset(0) - second.shippedOffset()).isEqualTo(7);
    assertThat(second.waitingBytes()).isPositive();
  }

  /** The leader is dead, cannot reach the store, or runs a release that ships nothing. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void leaderThatStopsShipping_isReplacedWithin16Seconds(int healthyRounds) throws IOException {
    for (int round = 0; round < healthyRounds; round++) {
      round(first, second);
    }
    List<Long> ends = new ArrayList<>();
    for (int round = 0; round < 12; round++) {
      round(second);
      ends.add(shipping.log.endOffset(0));
      // The frames of a round arrive up to 4 s before it.
      if (round >= 3) {
        assertShippedUntil(ends.get(round - 3));
      }
    }
  }

  @Test
  void newLeader_continuesWhereTheFormerStopped() throws IOException {
    round(second, first);
    round(second, first);
    leader = 2;
    round(first, second);

    assertShippedUntil(shipping.log.endOffset(0));
    assertThat(shipping.objects().count()).isEqualTo(3);
  }

  @Test
  void failedUpload_isRepeated() throws IOException {
    round(first);
    firstStore.follow((_, operation, _) -> operation.isChange() ? Fate.FAIL : Fate.PASS);
    assertThatThrownBy(() -> round(first)).isInstanceOf(IOException.class);
    firstStore.follow(FaultyObjectStore.Plan.NO_FAULTS);
    round(first);

    assertShippedUntil(shipping.log.endOffset(0));
  }

  @Test
  void firstShipment_beginsWhereTheStoresAre_andRequestsASnapshot() throws IOException {
    round();
    long neededOffset = shipping.log.endOffset(0);
    try (SharedLogShipper upgraded = shipper(1, firstStore, neededOffset)) {
      round(upgraded);

      assertThat(upgraded.wholeFromOffset()).isEqualTo(neededOffset);
      assertThat(shipping.objects().all().getFirst().fromOffset()).isEqualTo(neededOffset);
    }
  }

  @Test
  void framesThatTheLogHasDropped_becomeAGap() throws IOException {
    round(first);
    first.close();
    shipping.append(100);
    shipping.log.keepFrom(() -> Long.MAX_VALUE);
    shipping.truncate();
    await().until(() -> shipping.log.startOffset(0) > first.shippedOffset());
    round(first);

    assertThat(first.wholeFromOffset()).isEqualTo(shipping.log.startOffset(0));
    try (ShippedLog shipped = shipping.open(0, Long.MAX_VALUE)) {
      assertThat(LogContents.read(shipped, 0, VISIBLE).gaps())
          .extracting(LogEntry.Gap::toOffset)
          .containsExactly(first.wholeFromOffset());
    }
  }

  @Test
  void busyLog_isSplitIntoObjects_andShippedMoreOften() throws IOException {
    for (long id = 0; id < 32; id += 2) {
      var _ = shipping.append(TestFrames.frame(id, 1 << 20));
    }
    round(first);

    assertShippedUntil(shipping.log.endOffset(0));
    assertThat(shipping.objects().all()).allMatch(object -> object.sizeBytes() <= 4 << 20);
    assertThat(first.interval(ROUND)).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
  }

  @Test
  void startingServer_listsOnlyFromTheNewestSnapshot() throws IOException {
    round(first);
    shipping.append(1_100);
    round(first);
    round(first);
    snapshotOffset = shipping.log.endOffset(0) - 1;

    second.ship();

    assertThat(second.shippedOffset()).isEqualTo(first.shippedOffset());
    assertThat(second.wholeFromOffset()).isBetween(1_100L, snapshotOffset);
  }

  @Test
  void shipAll_ofAReplica_uploadsWhatTheLeaderHasNot() throws IOException {
    round(second, first);
    round();

    assertThat(second.shipAll()).isTrue();

    assertShippedUntil(shipping.log.endOffset(0));
    assertThat(shipping.objects().all()).map(ShippedObject::fromOffset).containsExactly(0L, 7L);
  }

  @Test
  void shipAll_logEndsWithAMark_succeedsWithoutIt() throws IOException {
    round(first);
    do {
      shipping.append(1);
    } while (TestFrames.frame(shipping.acknowledged.lastEntry().getValue()).kind() != HIDDEN);

    assertThat(first.shipAll()).isTrue();
    assertThat(first.shippedOffset()).isEqualTo(shipping.log.endOffset(0) - 1);
  }

  @Test
  void replica_listsTheStoreInEverySecondRound_andTheLeaderNever() throws IOException {
    shipping.clock.advance(Duration.ofHours(1));
    round(first, second);
    long listings = shipping.store.calls();
    long uploads = firstStore.calls();

    for (int round = 0; round < 6; round++) {
      round(second, first);
    }

    assertThat(shipping.store.calls() - listings).isEqualTo(2);
    assertThat(firstStore.calls() - uploads).isEqualTo(6);
  }

  @Test
  void backlog_isEstimatedFromTheLastObject() throws IOException {
    round(first);
    round(first, second);
    long frameBytes = shipping.objects().all().getLast().sizeBytes() / 7;

    shipping.append(3);

    for (SharedLogShipper shipper : List.of(first, second)) {
      assertThat(shipper.waitingBytes()).isEqualTo(3 * frameBytes);
      assertThat(shipper.oldestWaitingUnixNanos()).hasValue(shipping.received(13));
      assertThat(shipper.interval(ROUND)).isEqualTo(ROUND);
    }
  }
}

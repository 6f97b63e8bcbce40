package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AgentState;
import io.heliograph.ingestlog.Checkpoints;
import io.heliograph.ingestlog.ConsumerAgent;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests consumers on the shipped log, and then on the log that replaces it. */
class ReplayTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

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

  private SnapshotStore store(String name) {
    return new SnapshotStore(shipping.disk.path("/" + name));
  }

  /** Lets the stores consume the whole log, and closes them. */
  private static void follow(IngestLog log, List<SnapshotStore> stores)
      throws InterruptedException {
    List<ConsumerAgent> agents = stores.stream().map(store -> start(log, store)).toList();
    try {
      for (ConsumerAgent agent : agents) {
        assertThat(agent.awaitApplied(log.endOffset(0), TIMEOUT)).isTrue();
      }
    } finally {
      agents.forEach(ConsumerAgent::close);
    }
    stores.forEach(SnapshotStore::close);
  }

  private static ConsumerAgent start(IngestLog log, SnapshotStore store) {
    return ConsumerAgent.start(
        log, 0, store, new Checkpoints(log), ConsumerAgent.Options.DEFAULT, System::nanoTime);
  }

  /** Returns what the new log is to be opened with. */
  private long replay(List<SnapshotStore> stores, long untilUnixNanos)
      throws IOException, InterruptedException {
    long from = stores.stream().mapToLong(store -> store.checkpointedOffset(0)).min().orElseThrow();
    try (ShippedLog log = shipping.open(from, untilUnixNanos)) {
      follow(log, stores);
      return log.nextOffsetMin(stores);
    }
  }

  @Test
  void agents_fromDifferentCheckpoints_endLikeOneThatLostNothing() throws Exception {
    List<SnapshotStore> stores = List.of(store("a"), store("b"), store("c"), store("d"));
    for (SnapshotStore store : stores) {
      shipping.append(25);
      follow(shipping.log, List.of(store));
    }
    shipping.append(25);
    shipping.shipper.ship();
    SnapshotStore whole = store("whole");
    follow(shipping.log, List.of(whole));

    replay(stores, Long.MAX_VALUE);

    for (SnapshotStore store : stores) {
      assertThat(store.content()).isEqualTo(whole.content());
      assertThat(store.missing(0, Long.MAX_VALUE)).isEmpty();
    }
  }

  @Test
  void agent_storeStaysUnavailable_failsWithoutAGap() throws Exception {
    shipping.append(20);
    shipping.shipper.ship();
    SnapshotStore store = store("a");
    try (ShippedLog log = shipping.open(0, Long.MAX_VALUE)) {
      shipping.store.setUnavailable(true);
      try (ConsumerAgent agent = start(log, store)) {
        assertThat(agent.awaitApplied(20, TIMEOUT)).isFalse();
        assertThat(agent.state()).isInstanceOf(AgentState.Failed.class);
      }
    }
    assertThat(store.missing(0, Long.MAX_VALUE)).isEmpty();
  }

  @Test
  void newLog_afterAllShippedFrames_reportsAGap() throws Exception {
    shipping.append(5);
    shipping.shipper.ship();
    shipping.append(3);

    assertGapAfter(shipping.received(4), replay(List.of(store("a")), Long.MAX_VALUE));
  }

  @Test
  void newLog_afterAChosenTime_beginsAboveAllShippedFrames() throws Exception {
    shipping.append(9);
    shipping.shipper.ship();

    assertGapAfter(shipping.received(3), replay(List.of(store("a")), shipping.received(3)));
    assertThat(shipping.log.startOffset(0)).isGreaterThan(9);
  }

  @Test
  void newLog_snapshotIsNewerThanTheLastShipment_reportsAGap() throws Exception {
    shipping.append(5);
    shipping.shipper.ship();
    shipping.append(3);
    follow(shipping.log, List.of(store("a")));

    assertGapAfter(shipping.received(7), replay(List.of(store("a"), store("b")), Long.MAX_VALUE));
  }

  @Test
  void newLog_nothingWasShipped_reportsAGap() throws Exception {
    shipping.append(3);

    assertGapAfter(0, replay(List.of(store("a")), Long.MAX_VALUE));
  }

  /** The new log is restarted before the store has seen it, and again before its first frame. */
  private void assertGapAfter(long lastUnixNanos, long nextOffsetMin) throws InterruptedException {
    shipping.restart("/new", nextOffsetMin);
    for (int start = 0; start < 2; start++) {
      shipping.restart("/new", store("a").passedOffset(0));
      follow(shipping.log, List.of(store("a")));
    }
    long first = shipping.received(shipping.acknowledged.lastKey()) + 1;
    assertThat(store("a").missing(first, first + 1)).hasSize(1);
    shipping.append(2);
    follow(shipping.log, List.of(store("a")));

    // Items may be five minutes older than their frame.
    long begin = lastUnixNanos - Duration.ofMinutes(5).toNanos();
    SnapshotStore store = store("a");
    assertThat(store.missing(Long.MIN_VALUE, begin)).isEmpty();
    assertThat(store.missing(Long.MIN_VALUE, begin + 1)).hasSize(1);
    assertThat(store.missing(first, Long.MAX_VALUE)).hasSize(1);
    assertThat(store.missing(first + 1, Long.MAX_VALUE)).isEmpty();
  }
}

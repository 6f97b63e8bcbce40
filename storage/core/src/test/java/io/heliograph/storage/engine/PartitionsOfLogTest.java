package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Partitions follow from the frames alone: not from clocks, memory, checkpoints or restarts. */
class PartitionsOfLogTest {

  private static final String[] TENANTS = {"a", "b", "c"};
  private static final int FRAMES = Rounds.of(750, 1_500);

  private static final PageStoreConfig CONFIG =
      new PageStoreConfig(
          Duration.ofMillis(20),
          8_192,
          Duration.ofSeconds(10),
          1 << 16,
          Duration.ofMinutes(30),
          60 * TextStore.PAYLOAD_LENGTH,
          Retention.UNLIMITED,
          TENANTS.length,
          PageStoreConfig.SAMPLE_ROWS);

  private record Sent(String tenant, long receivedUnixNanos) {}

  /** The state that two stores must agree on; page boundaries may differ. */
  private record Partition(
      String tenant, long start, long end, long rows, long minTime, long maxTime, long received) {}

  private final SplittableRandom random = Seeds.random("PartitionsOfLogTest");
  private final List<Sent> log = new ArrayList<>();
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));

  @Test
  void stores_on_one_log_have_the_same_partitions() {
    long now = 0;
    for (int frame = 0; frame < FRAMES; frame++) {
      now += Duration.ofSeconds(random.nextInt(20) == 0 ? random.nextInt(4_000) : 5).toNanos();
      String tenant = TENANTS[random.nextInt(10) == 0 ? random.nextInt(TENANTS.length) : 0];
      log.add(new Sent(tenant, now - random.nextLong(2_000_000_000L)));
    }
    List<Partition> undisturbed = undisturbed();
    assertThat(undisturbed).hasSizeGreaterThan(20);
    assertThat(disturbed()).isEqualTo(undisturbed);
  }

  /** The log's time must not stay in the future, with partitions that last until then. */
  @Test
  void clock_that_was_wrong_for_a_while_takes_no_later_rows_with_it() {
    long year = Duration.ofDays(365).toNanos();
    long[] received = {0, 1, year, year + 1, 2, 3, 4};
    for (long time : received) {
      log.add(new Sent(TENANTS[0], time));
    }
    try (TextStore store =
        new TextStore(
            FaultFileSystem.create().path("/store"),
            CONFIG.keeping(new Retention(Duration.ofDays(30), 0), CONFIG.maxTenants()),
            clock)) {
      for (int offset = 0; offset < log.size(); offset++) {
        apply(store, offset);
        store.runMaintenance();
        store.store.work();
      }
      store.pass(Duration.ofDays(1).toNanos());
      store.runMaintenance();
      store.store.work();
      assertThat(store.store.stripe(TENANTS[0], 0, 0).history().partitions())
          .extracting(partition -> partition.manifest().id().startOffset())
          .containsExactly(2L, 4L);
    }
  }

  private List<Partition> undisturbed() {
    try (TextStore store = open(FaultFileSystem.create())) {
      for (int offset = 0; offset < FRAMES; offset++) {
        apply(store, offset);
      }
      return partitions(store);
    }
  }

  /** Killed, short of memory, with a clock of its own. */
  private List<Partition> disturbed() {
    FaultFileSystem files = FaultFileSystem.create();
    TextStore store = open(files);
    long needed = 0;
    int offset = 0;
    while (offset < FRAMES) {
      apply(store, offset++);
      switch (random.nextInt(25)) {
        case 0 -> store.store.checkpoint();
        case 1 -> clock.advance(Duration.ofSeconds(random.nextInt(10_000)));
        case 2 -> store.store.work();
        case 3 -> store.runMaintenance();
        case 4 -> {
          store.publish();
          needed = Math.max(needed, store.store.checkpointed().end(0));
          files = random.nextBoolean() ? files.processKill() : files.powerLoss(random.nextLong());
          store = open(files);
          if (random.nextBoolean()) {
            store.memory.reserve("other", store.memory.limitBytes());
          }
          offset = (int) needed;
        }
        default -> {}
      }
    }
    List<Partition> partitions = partitions(store);
    store.close();
    return partitions;
  }

  private TextStore open(FaultFileSystem files) {
    return new TextStore(files.path("/store"), CONFIG, clock);
  }

  private void apply(TextStore store, int offset) {
    store.apply(log.get(offset).tenant(), offset, log.get(offset).receivedUnixNanos());
  }

  private static List<Partition> partitions(TextStore store) {
    store.pass(Long.MAX_VALUE);
    store.runMaintenance();
    store.store.work();
    List<Partition> partitions = new ArrayList<>();
    for (String tenant : TENANTS) {
      for (SealedPartition sealed : store.store.stripe(tenant, 0, 0).history().partitions()) {
        PartitionManifest manifest = sealed.manifest();
        PartitionState state = manifest.state();
        partitions.add(
            new Partition(
                tenant,
                manifest.id().startOffset(),
                state.endOffset(),
                state.rows(),
                state.minTimeUnixNanos(),
                state.maxTimeUnixNanos(),
                state.frames().maxUnixNanos()));
      }
    }
    return partitions;
  }
}

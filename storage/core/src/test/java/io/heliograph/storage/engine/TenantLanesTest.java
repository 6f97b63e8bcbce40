package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LaneRule;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store in which only busy tenants have all lanes. */
class TenantLanesTest {

  /** The tenth frame within a minute makes a tenant busy. */
  private static final LaneRule RULE = new LaneRule(4, 10 * TextStore.PAYLOAD_LENGTH);

  private static final String RULE_FRAME = "";

  private record Frame(String tenant, long unixNanos) {}

  private final SplittableRandom random = Seeds.random("TenantLanesTest");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final List<Frame> log = new ArrayList<>(List.of(new Frame(RULE_FRAME, 0)));
  private final Path directory = FaultFileSystem.create().path("/store");

  private TextStore open(Path path, int workers) {
    return new TextStore(
        path,
        TextStore.CONFIG.keeping(TextStore.CONFIG.retention(), 1_000),
        clock,
        LaneThreads.ofPools(Runnable::run, Runnable::run, workers));
  }

  private void append(String tenant, int frames) {
    for (int i = 0; i < frames; i++) {
      log.add(new Frame(tenant, UnixNanos.of(clock.instant())));
    }
  }

  /** Applies the frames from the store's checkpoint to an offset. */
  private void replay(TextStore store, int end) {
    IntStream.range((int) store.store.checkpointed().end(0), end)
        .forEach(offset -> give(store, offset));
  }

  private void give(TextStore store, int offset) {
    Frame frame = log.get(offset);
    if (frame.tenant.equals(RULE_FRAME)) {
      store.changeLanes(offset, RULE);
    } else {
      store.apply(frame.tenant, offset, frame.unixNanos);
    }
  }

  /** Commits the store, and returns its partitions relative to its directory. */
  private static List<String> partitions(TextStore store, Path path) {
    store.store.checkpoint();
    return store.store.stripes().stream()
        .flatMap(stripe -> stripe.partitionDirectories().stream())
        .map(partition -> path.relativize(partition).toString().replaceAll("0-0+", ""))
        .sorted()
        .toList();
  }

  private void assertHasEachRowOnce(TextStore store) {
    store.publish();
    for (String tenant : log.stream().skip(1).map(Frame::tenant).distinct().toList()) {
      assertThat(store.all(tenant))
          .as(tenant)
          .containsExactlyInAnyOrderElementsOf(
              IntStream.range(0, log.size())
                  .filter(offset -> log.get(offset).tenant.equals(tenant))
                  .boxed()
                  .flatMap(offset -> TextStore.rowsOf(offset).stream())
                  .toList());
    }
  }

  @Test
  void tenant_hasAllLanes_fromItsBusyMinuteUntilAnHourLater() {
    append("small", 9);
    append("busy", 9);
    append("busy", 1);
    clock.advance(Duration.ofMinutes(59));
    append("small", 9);
    append("busy", 1);
    clock.advance(Duration.ofMinutes(1));
    append("busy", 1);
    try (TextStore store = open(directory, 4)) {
      replay(store, log.size());

      List<String> partitions = partitions(store, directory);
      assertThat(partitions)
          .filteredOn(name -> !name.contains("lane"))
          .containsExactly("busy/10", "busy/30", "small/1");
      assertThat(partitions).anyMatch(name -> name.matches("busy/lane-.-of-4/19"));
      assertThat(partitions).noneMatch(name -> name.startsWith("small/lane"));
      assertHasEachRowOnce(store);
    }
  }

  private void appendBursts(int count) {
    for (int burst = 0; burst < count; burst++) {
      append("t" + random.nextInt(3), 1 + random.nextInt(8));
      clock.advance(Duration.ofSeconds(random.nextInt(8) == 0 ? 3_600 : random.nextInt(20)));
    }
  }

  @Test
  @Tag("slow")
  void replicas_haveTheSamePartitions_whateverTheirWorkersAndCrashes() {
    appendBursts(60);
    Path steady = FaultFileSystem.create().path("/store");
    List<String> expected;
    try (TextStore store = open(steady, 4)) {
      replay(store, log.size());
      expected = partitions(store, steady);
    }
    assertThat(expected).anyMatch(name -> name.contains("lane"));

    for (int end = 1; end < log.size(); end += 1 + random.nextInt(20)) {
      try (TextStore store = open(directory, 1 + random.nextInt(5))) {
        replay(store, end);
        commitSome(store);
        if (random.nextBoolean()) {
          store.workWhenIdle();
        }
      }
    }
    try (TextStore store = open(directory, 1)) {
      replay(store, log.size());
      assertThat(partitions(store, directory)).isEqualTo(expected);
      assertHasEachRowOnce(store);
    }
  }

  private void commitSome(TextStore store) {
    store.store.await();
    for (Stripe<TextRows> stripe : store.store.stripes()) {
      if (random.nextBoolean()) {
        stripe.checkpoint();
      }
    }
  }

  /** Without the manifest, the replay proposes changes at frames that are already in partitions. */
  @Test
  @Tag("slow")
  void corruptManifest_losesAndRepeatsNoRow() throws IOException {
    for (int round = 0; round < 6; round++) {
      appendBursts(8);
      try (TextStore store = open(directory, 4)) {
        replay(store, log.size());
        commitSome(store);
      }
      Files.write(directory.resolve("manifest"), new byte[20]);
      try (TextStore store = open(directory, 4)) {
        replay(store, log.size());
        assertHasEachRowOnce(store);
      }
    }
  }

  @Test
  @Tag("slow")
  void indexWriters_ofABacklogInAllLanes_stayWithinTheirBudget() {
    try (TextStore store = open(directory, 32)) {
      store.changeLanes(0, LaneRule.all(8));
      // Without free memory, every frame is written to a page at once.
      store.memory.reserve("other", store.memory.limitBytes());
      for (int tenant = 0; tenant < 40; tenant++) {
        append("t" + tenant, 24);
      }
      replay(store, log.size());
      store.store.await();

      assertThat(store.store.stripes()).hasSizeGreaterThan(290);
      long writerBytes = store.store.stripes().stream().mapToLong(Stripe::writerBytes).sum();
      assertThat(writerBytes).isBetween(1L, store.memory.limitBytes() / 8 + 32 * (40 << 10));
      assertThat(store.store.stripes()).anyMatch(stripe -> stripe.writerBytes() == 0);
      store.store.checkpoint();
      assertThat(store.store.stripes()).allMatch(stripe -> stripe.writerBytes() == 0);
    }
  }
}

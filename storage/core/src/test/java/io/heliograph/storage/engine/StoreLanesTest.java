package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.lane.LaneFailedException;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A store whose lanes work on threads of their own. */
@Timeout(120)
class StoreLanesTest {

  private static final String TENANT = "a";

  private final SplittableRandom random = Seeds.random("StoreLanesTest");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Path directory = FaultFileSystem.create().path("/store");
  private final ExecutorService threads = Executors.newFixedThreadPool(3);

  /** The number of lanes that each frame sets; 0 for one with rows. */
  private final List<Integer> log = new ArrayList<>();

  @AfterEach
  void endThreads() {
    threads.close();
  }

  private TextStore open(PageStoreConfig config) {
    return new TextStore(directory, config, clock, LaneThreads.ofPools(threads, Runnable::run, 3));
  }

  private void feed(TextStore store, int frames) {
    for (int i = 0; i < frames; i++) {
      log.add(0);
      give(store, log.size() - 1);
    }
  }

  private void changeLanes(TextStore store, int count) {
    log.add(count);
    give(store, log.size() - 1);
  }

  private void give(TextStore store, int offset) {
    if (log.get(offset) == 0) {
      store.apply(TENANT, offset, UnixNanos.of(clock.instant()));
    } else {
      store.changeLanes(offset, log.get(offset));
    }
  }

  private List<TextStore.Row> rows(long from, long to) {
    return LongStream.range(from, to)
        .filter(offset -> log.get((int) offset) == 0)
        .boxed()
        .flatMap(offset -> TextStore.rowsOf(offset).stream())
        .toList();
  }

  private void assertHasAll(TextStore store) {
    store.publish();
    assertThat(sorted(store.all(TENANT))).isEqualTo(sorted(rows(0, log.size())));
  }

  private static List<TextStore.Row> sorted(List<TextStore.Row> rows) {
    return rows.stream()
        .sorted(
            Comparator.comparingLong(TextStore.Row::offset).thenComparingLong(TextStore.Row::time))
        .toList();
  }

  private void addStep(TextStore store, int lane, Runnable step) {
    LogPosition frame = new LogPosition(0, log.size());
    log.add(0);
    store.store.received(frame, 0);
    store.store.add(TENANT, frame, 0, new LanePart<>(lane, 0, stripe -> step.run()));
    store.store.applied(0, log.size());
  }

  @Test
  @Tag("slow")
  void snapshots_haveAllRowsOfTheFramesThatTheyReport_whileLanesWork() {
    try (TextStore store = open(TextStore.CONFIG)) {
      for (int round = 0; round < 150; round++) {
        if (round % 30 == 0) {
          changeLanes(store, List.of(2, 5, 1, 5, 2).get(round / 30));
        }
        feed(store, random.nextInt(12));
        clock.advance(Duration.ofSeconds(random.nextInt(200)));
        store.store.publish(ends -> {});
        store.store.work();
        try (SearchSnapshot snapshot = store.store.snapshot(TenantScope.all(TENANT))) {
          long end = snapshot.applied().end(0);
          List<TextStore.Row> found = store.read(snapshot, Candidates.ALL, TimeRange.ALL);
          found.removeIf(row -> row.offset() >= end);
          assertThat(sorted(found)).isEqualTo(sorted(rows(0, end)));
        }
      }
      assertHasAll(store);
    }
  }

  @Test
  void lane_thatIsBehind_blocksNoOtherLane_butDelaysVisibilityAndCommits() {
    CountDownLatch slowOne = new CountDownLatch(1);
    CountDownLatch fastOne = new CountDownLatch(1);
    try (TextStore store = open(TextStore.CONFIG)) {
      changeLanes(store, 2);
      try {
        addStep(store, 0, () -> Uninterruptibles.awaitUninterruptibly(slowOne));
        store.store.publish(ends -> {});
        addStep(store, 1, () -> {});
        store.store.publish(ends -> {});
        addStep(store, 1, fastOne::countDown);
        store.store.work();
        Uninterruptibles.awaitUninterruptibly(fastOne);

        try (SearchSnapshot snapshot = store.store.snapshot(TenantScope.all(TENANT))) {
          assertThat(snapshot.applied().end(0)).isEqualTo(1);
        }
        assertThat(store.store.checkpointed().end(0)).isEqualTo(1);
      } finally {
        slowOne.countDown();
      }
      store.store.await();
      assertThat(store.store.visible().end(0)).isEqualTo(3);
    }
  }

  @Test
  void number_ofLanes_isKept() {
    try (TextStore store = open(TextStore.CONFIG)) {
      feed(store, 20);
      changeLanes(store, 5);
    }
    try (TextStore store = open(TextStore.CONFIG)) {
      assertThat(store.store.laneRule().count()).isEqualTo(5);
      assertThat(store.store.checkpointed().end(0)).isEqualTo(21);
      assertHasAll(store);
    }
  }

  /** The log may have dropped some or all of the frames that set them. */
  @Test
  void lanes_areFoundAgain_whenTheManifestIsCorrupt() throws IOException {
    try (TextStore store = open(TextStore.CONFIG)) {
      for (int count : List.of(5, 2, 5)) {
        feed(store, 40);
        changeLanes(store, count);
      }
      feed(store, 40);
      store.store.checkpoint();
      feed(store, 40);
      store.store.await();
    }
    for (int logStart : List.of(0, 50, 100, 130)) {
      Files.write(directory.resolve("manifest"), new byte[20]);
      try (TextStore store = open(TextStore.CONFIG)) {
        IntStream.range(logStart, log.size()).forEach(offset -> give(store, offset));
        assertThat(store.store.laneRule().count()).isEqualTo(5);
        assertHasAll(store);
      }
    }
  }

  @Test
  void retention_bySize_dropsTheSameTimeInAllLanes() {
    Retention retention = new Retention(Duration.ZERO, 40_000);
    try (TextStore store = open(TextStore.CONFIG.keeping(retention, 3))) {
      changeLanes(store, 5);
      long first = 0;
      for (int hour = 0; hour < 10; hour++) {
        feed(store, 100);
        clock.advance(Duration.ofHours(1));
        store.pass(UnixNanos.of(clock.instant()));
        store.publish();
        store.workWhenIdle();
        List<TextStore.Row> left = sorted(store.all(TENANT));
        first = left.getFirst().offset();
        assertThat(left).isEqualTo(sorted(rows(first, log.size())));
      }
      assertThat(first).isGreaterThan(100);
    }
  }

  @Test
  void memory_thatRunsOutInOneLane_isReleasedByAll() {
    try (TextStore store = open(TextStore.CONFIG)) {
      changeLanes(store, 5);
      feed(store, 15);
      store.publish();
      long live = store.memory.usedBytes();
      assertThat(live).isPositive();
      store.memory.reserve("other", store.memory.limitBytes() - live);

      feed(store, 1);
      store.store.await();
      store.workWhenIdle();

      assertThat(store.memory.usedBytes("texts.live")).isZero();
      assertHasAll(store);
    }
  }

  @Test
  void bug_inALane_isThrownLater_andAtOnceAfterTheRollBack() {
    Runnable bug =
        () -> {
          throw new IllegalStateException("a bug");
        };
    try (TextStore store = open(TextStore.CONFIG)) {
      changeLanes(store, 2);
      addStep(store, 1, bug);
      assertThatThrownBy(store.store::checkpoint)
          .isInstanceOf(LaneFailedException.class)
          .hasRootCauseMessage("a bug");
      assertThat(store.store.checkpointed().end(0)).isEqualTo(1);

      store.store.rollBack();
      log.removeLast();
      assertThatThrownBy(() -> addStep(store, 1, bug)).hasMessage("a bug");

      store.store.rollBack();
      store.store.applied(0, log.size());
      store.store.checkpoint();
      AtomicReference<Thread> lane = new AtomicReference<>(Thread.currentThread());
      addStep(store, 1, () -> lane.set(Thread.currentThread()));
      store.store.await();
      assertThat(lane.get()).isNotSameAs(Thread.currentThread());
    }
  }

  @Test
  void payloads_stayUnchanged_untilTheirLanesHaveReadThem() {
    try (TextStore store = open(TextStore.CONFIG)) {
      changeLanes(store, 5);
      byte[] reused = new byte[3 << 20];
      AtomicInteger intact = new AtomicInteger();
      for (int frame = 0; frame < 300; frame++) {
        int length = random.nextInt(frame % 20 == 0 ? reused.length : 400_000);
        Arrays.fill(reused, 0, length, (byte) frame);
        int hash = ByteBuffer.wrap(reused, 0, length).hashCode();
        ByteBuffer kept = store.store.keep(reused, 0, length);
        addStep(store, random.nextInt(5), () -> intact.addAndGet(kept.hashCode() == hash ? 1 : 0));
      }
      store.store.await();
      assertThat(intact).hasValue(300);
    }
  }
}

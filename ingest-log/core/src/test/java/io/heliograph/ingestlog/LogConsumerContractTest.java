package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * The contract of every store that consumes the log; see docs/format/log-contract.md. Each store's
 * tests extend this class.
 */
public abstract class LogConsumerContractTest {

  /** The number of frames in a history, excluding time frames. */
  private static final int FRAMES = 120;

  private static final int HISTORIES = Rounds.of(2, 8);

  private final SplittableRandom random = Seeds.random(getClass().getSimpleName());

  /** An open store. Called only on the test's thread. */
  public interface OpenStore extends AutoCloseable {

    /** The store under test. */
    LogConsumer consumer();

    /**
     * All query results without log offsets: equal for equal content, and readable in a failed
     * assertion.
     */
    Object content();

    /** The missing-data warnings for queries over these times; empty if there are none. */
    List<String> missing(long startUnixNanos, long endUnixNanos);

    /**
     * Closes the store as a server shutdown does. Also called after a crash, and may then throw.
     */
    @Override
    void close();
  }

  /**
   * Opens the store as server startup does, with limits so small that a hundred frames cause
   * flushes, commits, seals and merges. Background work runs immediately on the calling thread.
   *
   * @param directory a directory on a file system that simulates crashes; initially empty
   * @param clock a clock that advances a few seconds per frame
   */
  protected abstract OpenStore open(Path directory, VirtualClock clock);

  /**
   * A frame for this store. Each number gives different items, timestamped near the receive time;
   * several tenants alternate.
   */
  protected abstract IngestFrame frame(long number, long receivedUnixNanos);

  private FollowedStore start(long seed) {
    return new FollowedStore(this::open, this::frame, seed);
  }

  @Test
  void timeFrames_areDelivered() {
    try (FollowedStore store = start(1)) {
      assertThat(store.consumer().kinds()).contains(FrameKind.TIME);
    }
  }

  @Test
  void sameFrames_giveTheSameContent_howeverOftenItStopsCheckpointsAndChangesLanes() {
    for (int history = 0; history < HISTORIES; history++) {
      long seed = random.nextLong();
      try (FollowedStore calm = start(seed);
          FollowedStore restless = start(seed)) {
        for (int i = 0; i < FRAMES; i++) {
          if (random.nextInt(30) == 0) {
            restless.changeLanes(random);
          }
          calm.give();
          restless.give();
          switch (random.nextInt(12)) {
            case 0 -> restless.reopen();
            case 1 -> restless.checkpoint();
            default -> {}
          }
        }
        assertThat(restless.content()).isEqualTo(calm.content());
      }
    }
  }

  @Test
  void kills_atAnyPoint_loseAndDuplicateNothing() {
    for (int history = 0; history < HISTORIES; history++) {
      long seed = random.nextLong();
      try (FollowedStore calm = start(seed);
          FollowedStore killed = start(seed)) {
        for (int i = 0; i < FRAMES; i++) {
          calm.give();
          if (random.nextInt(6) == 0) {
            killed.crashWithin(random.nextInt(40), random);
          }
          if (random.nextInt(30) == 0) {
            killed.changeLanes(random);
          }
          killed.give();
        }
        killed.survive();
        assertThat(killed.content()).isEqualTo(calm.content());
      }
    }
  }

  @Test
  void retries_areAppliedOnce_acrossKillsAndRestarts() {
    for (int history = 0; history < HISTORIES / 2; history++) {
      long seed = random.nextLong();
      try (FollowedStore calm = start(seed);
          FollowedStore retried = start(seed)) {
        for (int i = 0; i < FRAMES; i++) {
          calm.give();
          switch (random.nextInt(24)) {
            case 0 -> retried.changeLanes(random);
            case 1 -> {
              retried.survive();
              retried.reopen();
            }
            case 2, 3, 4, 5 -> retried.crashWithin(random.nextInt(40), random);
            default -> {}
          }
          retried.giveWithRetries(random);
        }
        retried.survive();
        assertThat(retried.content()).isEqualTo(calm.content());
      }
    }
  }

  @Test
  void frame_thatBreaksTheStore_isTheOnlyOneOmitted() {
    for (int history = 0; history < HISTORIES; history++) {
      long seed = random.nextLong();
      // The next frame sets the time for both.
      int broken = random.nextInt(FRAMES - 1);
      try (FollowedStore without = start(seed);
          FollowedStore rolledBack = start(seed)) {
        for (int i = 0; i < FRAMES; i++) {
          if (random.nextInt(40) == 0) {
            rolledBack.changeLanes(random);
          }
          if (i == broken) {
            without.giveNothing();
            rolledBack.giveAndBreak();
          } else {
            without.give();
            rolledBack.give();
          }
          if (random.nextInt(20) == 0) {
            rolledBack.checkpoint();
          }
        }
        assertThat(rolledBack.content()).isEqualTo(without.content());
        rolledBack.reopen();
        assertThat(rolledBack.content()).isEqualTo(without.content());
      }
    }
  }

  @Test
  void position_isKept() {
    try (FollowedStore store = start(random.nextLong())) {
      for (int i = 0; i < 10; i++) {
        store.give();
      }
      store.checkpoint();
      long checkpointed = store.consumer().checkpointedOffset(0);
      assertThat(checkpointed).isPositive();
      store.reopen();
      assertThat(store.consumer().checkpointedOffset(0)).isGreaterThanOrEqualTo(checkpointed);
    }
  }

  @Test
  void gaps_areKept_andReportedByQueriesOverTheirRange() {
    for (GapReason reason : GapReason.values()) {
      try (FollowedStore store = start(random.nextLong())) {
        store.give();
        long hour = Duration.ofHours(1).toNanos();
        long after = store.clock().unixNanos();
        store.pass(Duration.ofMinutes(1));
        long before = store.clock().unixNanos();
        store.consumer().missing(new Gap(0, 5, 7, reason, "some file", after, before));
        for (int opening = 0; opening < 2; opening++) {
          assertThat(store.missing(after, before)).as("%s", reason).hasSize(1);
          assertThat(store.missing(after - 2 * hour, after - hour)).as("%s", reason).isEmpty();
          assertThat(store.missing(before + hour, before + 2 * hour)).as("%s", reason).isEmpty();
          store.give();
          store.checkpoint();
          store.reopen();
        }
      }
    }
  }

  @Test
  void anotherLog_isJoined_withAGapBetweenTheLogs() {
    long seed = random.nextLong();
    try (FollowedStore calm = start(seed);
        FollowedStore moved = start(seed)) {
      for (int i = 0; i < FRAMES; i++) {
        calm.give();
        if (i == FRAMES / 2) {
          long last = moved.clock().unixNanos();
          assertThat(moved.missing(last, last + 1)).isEmpty();
          moved.replaceLog();
          moved.give();
          assertThat(moved.missing(last, last + 1)).hasSize(1);
        } else {
          moved.give();
        }
      }
      assertThat(moved.content()).isEqualTo(calm.content());
      moved.reopen();
      assertThat(moved.content()).isEqualTo(calm.content());
    }
  }

  /**
   * Simulates a restore: the store has all remaining frames of the old log, and later ones are
   * lost.
   */
  @Test
  void anotherLog_restartedBeforeItsFirstFrame_keepsTheGapUntilThatFrame() {
    try (FollowedStore moved = start(random.nextLong())) {
      moved.give();
      moved.checkpoint();
      long lost = moved.clock().unixNanos() + 1;
      moved.replaceLog();
      moved.restart();
      assertThat(moved.missing(lost, lost + 1)).hasSize(1);
      moved.checkpoint();
      moved.restart();
      assertThat(moved.missing(lost, lost + 1)).hasSize(1);

      moved.clock().advance(Duration.ofSeconds(1));
      moved.give();
      assertThat(moved.missing(lost, lost + 1)).hasSize(1);
      assertThat(moved.missing(moved.clock().unixNanos() + 1, Long.MAX_VALUE)).isEmpty();
    }
  }

  /** Simulates a restore without any frames: the store has never committed a position. */
  @Test
  void anotherLog_afterOneWithoutFrames_isAGapIfTheStoreStaysOpen() {
    try (FollowedStore moved = start(random.nextLong())) {
      moved.replaceLogAlone();
      assertThat(moved.missing(0, Long.MAX_VALUE)).hasSize(1);
      moved.checkpoint();
      moved.restart();
      assertThat(moved.missing(0, Long.MAX_VALUE)).hasSize(1);
    }
  }

  /** Simulates a new kind of store on a server that has run for a long time. */
  @Test
  void newStore_beginsWhereTheLogDoes_withoutAGap() {
    VirtualClock clock = new VirtualClock(Instant.parse("2026-03-01T12:00:00Z"));
    try (OpenStore store = open(FaultFileSystem.create().path("/store"), clock)) {
      store.consumer().follow(new UUID(1, 2), 0, 500);
      assertThat(store.consumer().checkpointedOffset(0)).isEqualTo(500);
      assertThat(store.missing(0, Long.MAX_VALUE)).isEmpty();
    }
  }
}

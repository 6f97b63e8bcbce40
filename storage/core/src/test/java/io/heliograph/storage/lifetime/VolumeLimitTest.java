package io.heliograph.storage.lifetime;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.VolumeShares;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The volume has 101 GB, of which 1 GB must stay free. Without other files, the target is 80 GB.
 */
class VolumeLimitTest {
  private static final long GB = 1_000_000_000;

  @TempDir Path directory;
  private final Map<String, List<Long>> stored = new HashMap<>();
  private Instant now = Instant.parse("2030-01-10T12:00:00Z");
  private long otherBytes;
  private long logBytes;
  private boolean canEvict;
  private RetentionGuard guard = RetentionGuard.none();
  private VolumeLimit limit = new VolumeLimit(guard, 0, false, false);

  private long freeBytes() {
    long storedBytes = stored.values().stream().flatMap(List::stream).mapToLong(it -> it).sum();
    return Math.max(0, 101 * GB - storedBytes - logBytes - otherBytes);
  }

  private VolumeShares start() {
    guard =
        new RetentionGuard(
            () -> UnixNanos.of(now),
            () -> now,
            new DiskSpace(this::freeBytes, GB),
            ofHours(1),
            ofHours(1));
    guard.limits().load(directory.resolve("limits"));
    limit = new VolumeLimit(guard, 10 * GB, false, canEvict);
    return update();
  }

  private void store(String signal, long... tenantGigabytes) {
    stored.put(signal, LongStream.of(tenantGigabytes).map(size -> size * GB).boxed().toList());
  }

  private VolumeShares update() {
    limit.update(stored, logBytes);
    return guard.volume();
  }

  @Test
  void largestSignal_shrinks_andThenItsLargestTenant() {
    start();
    store("metrics", 5);
    store("traces", 30);
    store("logs", 2, 43);
    assertThat(update().isExceeded()).isFalse();

    store("logs", 2, 48);

    assertThat(update().tenantBytesBySignal()).isEqualTo(Map.of("logs", 43 * GB));
  }

  @Test
  void floodOfManyTenants_leavesAnotherSignalAlone() {
    start();
    store("metrics", 30);
    store("logs", 15, 15, 15, 15);

    assertThat(update().tenantBytesBySignal()).isEqualTo(Map.of("logs", 50 * GB / 4));
  }

  @Test
  void backlog_getsRoom_butOnlyAQuarterOfTheLimit() {
    start();
    store("logs", 65);
    logBytes = 16 * GB;
    assertThat(update().tenantBytes("logs")).isEqualTo(64 * GB);

    logBytes = 30 * GB;
    assertThat(update().tenantBytes("logs")).isEqualTo(60 * GB);
  }

  @Test
  void dataOfAnEarlierRelease_stays_andMayGrowByHalfOfTheRoom_alsoAfterRestarts() {
    store("logs", 94);
    assertThat(start().isExceeded()).isFalse();
    store("logs", 96);
    now = now.plus(ofHours(2));
    assertThat(update().isExceeded()).isFalse();
    assertThat(start().isExceeded()).isFalse();
    assertThat(guard.loweredLimits()).isEmpty();

    store("logs", 98);

    assertThat(update().tenantBytes("logs")).isEqualTo(97 * GB);
  }

  @Test
  void programThatFillsTheDiskForAWhile_dropsNothing() {
    store("logs", 60);
    start();
    for (long taken : List.of(30L, 39L, 41L, 41L, 0L)) {
      otherBytes = taken * GB;
      now = now.plus(ofMinutes(50));
      assertThat(update().isExceeded()).isFalse();
    }

    assertThat(limit.spareBytes()).isEqualTo(20 * GB);
    assertThat(guard.loweredLimits()).isEmpty();
  }

  @Test
  void besideOtherFiles_oldDataMakesRoomOnlyForNewData() {
    store("logs", 60);
    start();
    otherBytes = 30 * GB;
    assertThat(update().isExceeded()).isFalse();

    store("logs", 66);

    assertThat(update().tenantBytes("logs")).isEqualTo(65 * GB);
  }

  @Test
  void diskThatStaysFull_isAnnounced_andFreedAfterTheDelay() {
    store("logs", 60);
    otherBytes = 40 * GB;
    assertThat(start().isExceeded()).isFalse();
    assertThat(guard.loweredLimits().map(Blocker::problem).orElseThrow())
        .contains("the full disk will delete", "2030-01-10T13:00:00Z");
    now = now.plus(ofMinutes(59));
    assertThat(update().isExceeded()).isFalse();

    now = now.plus(ofMinutes(1));

    assertThat(update().tenantBytes("logs")).isEqualTo(45 * GB);
    assertThat(guard.loweredLimits()).isEmpty();
  }

  @Test
  void dataThatCannotFreeEnough_stays() {
    stored.put("logs", List.of(GB / 2));
    otherBytes = 101 * GB;
    start();
    now = now.plus(ofHours(2));

    assertThat(update().isExceeded()).isFalse();
    assertThat(guard.loweredLimits()).isEmpty();
  }

  @Test
  void withAnObjectStore_theExcessIsEvicted_andNothingDropped() {
    canEvict = true;
    store("logs", 90);

    assertThat(start().evictedBytes()).isEqualTo(10 * GB);
    assertThat(guard.volume().tenantBytesBySignal()).isEmpty();
  }
}

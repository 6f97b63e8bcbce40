package io.heliograph.storage.lifetime;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.lifetime.StoredUnit.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store has a unit of 100 bytes for each of the last 8 days. The delay is an hour. */
class LoweredLimitsTest {
  private static final Retention FIRST = size(1000);

  @TempDir Path directory;
  private final List<StoredUnit<Integer>> units = new ArrayList<>();
  private Instant now = Instant.parse("2030-01-10T12:00:00Z");
  private Duration downtime = Duration.ZERO;
  private long freeBytes = 1L << 40;
  private RetentionGuard guard = RetentionGuard.none();

  @BeforeEach
  void fill() {
    for (int days = 7; days >= 0; days--) {
      add("shop", days, 100, days == 0 ? State.OPEN : State.SEALED);
    }
    assertThat(start(FIRST).isDelaying()).isFalse();
  }

  private void add(String tenant, int days, long bytes, State state) {
    long newest = UnixNanos.of(now.minus(ofDays(days)));
    units.add(new StoredUnit<>(units.size(), tenant, 0, newest, bytes, 0, state));
  }

  private static Retention size(long bytes) {
    return new Retention(ofDays(30), bytes);
  }

  private LoweredLimits start(Retention configured) {
    guard =
        new RetentionGuard(
            () -> UnixNanos.of(now),
            () -> now.plus(downtime),
            new DiskSpace(() -> freeBytes, 1L << 30),
            ofHours(1),
            ofHours(1));
    guard.limits().load(directory.resolve("limits"));
    return new LoweredLimits(guard, "logs", "logs", configured, units);
  }

  private String problem() {
    return guard.loweredLimits().map(Blocker::problem).orElse("");
  }

  @Test
  void previousLimit_staysInForce_untilTheAnnouncedTime() {
    LoweredLimits limits = start(size(300));
    assertThat(problem())
        .isEqualTo(
            "the lowered logs.max-size of 300 bytes will delete up to 500 bytes of the 800 bytes"
                + " of logs at 2030-01-10T13:00:00Z");
    now = now.plus(ofHours(1)).minusNanos(1);
    assertThat(limits.enforced()).isEqualTo(FIRST);
    now = now.plusNanos(1);
    assertThat(limits.enforced()).isEqualTo(size(300));
    assertThat(problem()).isEmpty();
    assertThat(start(size(300)).isDelaying()).isFalse();
  }

  @Test
  void limitThatKeepsHalf_appliesAtOnce_unlessAWholeUnitTakesMore() {
    assertThat(start(size(400)).enforced()).isEqualTo(size(400));
    assertThat(problem()).isEmpty();
    var _ = start(size(5000));
    add("shop", 9, 1000, State.SEALED);
    assertThat(start(size(1799)).enforced()).isEqualTo(size(5000));
  }

  @Test
  void spike_isNeverDelayed_notEvenAcrossARestart() {
    add("shop", 0, 100_000, State.SEALED);
    assertThat(start(FIRST).isDelaying()).isFalse();
    assertThat(start(size(2000)).isDelaying()).isFalse();
    assertThat(start(new Retention(ofDays(40), 2000)).isDelaying()).isFalse();
    assertThat(problem()).isEmpty();
  }

  @Test
  void restart_keepsTheTime_anotherValueMovesIt_andUndoingEndsIt() {
    var _ = start(size(1));
    now = now.plus(ofMinutes(30));
    assertThat(start(size(1)).enforced()).isEqualTo(FIRST);
    assertThat(problem()).endsWith("13:00:00Z");
    assertThat(start(size(2)).enforced()).isEqualTo(FIRST);
    assertThat(problem()).endsWith("13:30:00Z");
    assertThat(start(FIRST).isDelaying()).isFalse();
    now = now.plus(ofHours(2));
    assertThat(start(size(2)).enforced()).isEqualTo(FIRST);
  }

  @Test
  void dataThatIsReplayedAfterACrash_counts_butOnlyShortlyAfterTheStart() {
    List<StoredUnit<Integer>> replayed = List.copyOf(units);
    units.clear();
    LoweredLimits limits = start(size(300));
    assertThat(limits.isDelaying()).isFalse();
    limits.reconsider(() -> replayed);
    limits.reconsider(List::of);
    assertThat(limits.enforced()).isEqualTo(FIRST);
    assertThat(problem()).endsWith("13:00:00Z");

    limits = start(size(200));
    now = now.plus(ofMinutes(1));
    limits.reconsider(() -> replayed);
    assertThat(limits.enforced()).isEqualTo(size(200));
  }

  @Test
  void afterDowntime_theTimeIsThatOfTheWallClock() {
    downtime = ofDays(2);
    assertThat(start(size(1)).isDelaying()).isTrue();
    assertThat(problem()).endsWith("2030-01-12T13:00:00Z");
  }

  @Test
  void fullDisk_endsTheDelay_orPreventsIt() {
    LoweredLimits limits = start(size(300));
    freeBytes = 0;
    assertThat(limits.enforced()).isEqualTo(size(300));
    assertThat(problem()).isEmpty();
    assertThat(start(size(1)).isDelaying()).isFalse();
  }

  @Test
  void tenantLimit_waitsOnlyForTenantsThatWouldLoseMost_andDoesNotNameThem() {
    add("small", 1, 100, State.SEALED);
    LoweredLimits limits = start(new Retention(ofDays(30), 1000, Map.of(), Map.of("*", 150L)));
    assertThat(limits.delaysSizeOf("shop")).isTrue();
    assertThat(limits.enforced().sizeBytesOf("shop")).isEqualTo(Long.MAX_VALUE);
    assertThat(limits.enforced().sizeBytesOf("small")).isEqualTo(150);
    assertThat(limits.enforced().sizeBytesOfAll()).isEqualTo(1000);
    assertThat(problem()).contains("logs.tenant-max-size", "a tenant's").doesNotContain("shop");
  }

  @Test
  void period_waitsIfMostWouldExpire_alsoForThinning() {
    assertThat(start(new Retention(ofDays(5), 1000)).isDelaying()).isFalse();
    Retention minute = new Retention(ofMinutes(1), 1000);
    LoweredLimits limits = start(minute);
    assertThat(problem()).contains("logs.retention of 60 s will delete up to 800 bytes");
    assertThat(limits.enforced().ageOf("shop")).isEqualTo(ofDays(5));
    assertThat(guard.limits().withDelayedAges("logs", minute).ageOf("shop")).isEqualTo(ofDays(5));
    now = now.plus(ofHours(1));
    assertThat(limits.enforced()).isEqualTo(minute);
    assertThat(guard.limits().withDelayedAges("logs", minute)).isEqualTo(minute);
  }

  @Test
  void withoutAReadableFile_aSizeLimitStillWaits() throws IOException {
    Files.writeString(directory.resolve("limits"), "corrupt");
    assertThat(start(size(1)).enforced().sizeBytesOfAll()).isEqualTo(Long.MAX_VALUE);
    Files.delete(directory.resolve("limits"));
    assertThat(start(size(1)).isDelaying()).isTrue();
  }

  @Test
  void file_hasTheDocumentedLayout() throws IOException {
    var _ = start(new Retention(Duration.ZERO, 1000, Map.of("a", ofDays(1)), Map.of("b", 2L)));
    String limits =
        "0000000000000000e803000000000000" + "01016100004f91944e0000" + "0101620200000000000000";
    assertThat(HexFormat.of().formatHex(Files.readAllBytes(directory.resolve("limits"))))
        .matches("48474c4d01000000.{8}01046c6f6773" + limits + limits + "0{16}.{8}");
  }
}

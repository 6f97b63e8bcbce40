package io.heliograph.storage.lifetime;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Lists;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.RulePeriods;
import io.heliograph.storage.SizePressure.EarlyThinning;
import io.heliograph.storage.SizePressure.Risk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each unit has 10 bytes. The retention is 7 days, and 30 for the tenant "long". */
class SizeLimitsTest {

  private static final Duration DELAY = Duration.ofHours(1);

  /** The tenant "audit" has rules for a day and for a year. */
  private static final RulePeriods RULES =
      new RulePeriods(
          1,
          ImmutableTable.of(
              "logs",
              "audit",
              new RulePeriods.Period(
                  ofDays(365), ofDays(365), ofDays(365), List.of(ofDays(1), ofDays(7)))));

  private final List<StoredUnit<Integer>> units = new ArrayList<>();
  private long now;
  private long freeBytes = 1L << 40;
  private RulePeriods rules = RULES;
  private final DiskSpace disk = new DiskSpace(() -> freeBytes, 1L << 30);
  private final RetentionGuard guard = new RetentionGuard(() -> now, disk, DELAY);
  private final SizeLimits<Integer> limits = new SizeLimits<>(guard, (_, _) -> false);

  /** Adds a unit that is newer than all others. */
  private void add(String tenant, int thinnedDays) {
    int id = units.size();
    units.add(
        new StoredUnit<>(
            id, tenant, id, id, 10, ofDays(thinnedDays).toNanos(), StoredUnit.State.SEALED));
  }

  private Set<Integer> dropped(long limitBytes) {
    return dropped(limitBytes, Map.of());
  }

  private Set<Integer> dropped(long limitBytes, Map<String, Long> cutoffs) {
    Retention configured =
        new Retention(ofDays(7), limitBytes, Map.of("long", ofDays(30)), Map.of());
    return limits
        .select(new Lifetime("logs", configured, rules, _ -> Duration.ZERO), units, cutoffs)
        .keySet();
  }

  private List<Long> thinned() {
    return Lists.transform(guard.sizePressure().thinnings(), EarlyThinning::position);
  }

  private List<Risk> risks() {
    return guard.sizePressure().risks();
  }

  @Test
  void shorterPeriodsGoFirst_andThenOlderUnits() {
    add("audit", 7);
    add("long", 0);
    add("plain", 0);
    add("audit", 1);
    add("audit", 0);

    assertThat(dropped(40)).isEmpty();
    assertThat(thinned()).containsExactly(4L);
    assertThat(dropped(20)).containsExactly(2);
    assertThat(thinned()).containsExactly(4L, 3L);
    assertThat(dropped(10)).containsExactly(2, 1);
    assertThat(risks()).isEmpty();
  }

  @Test
  void keptUnit_isDroppedOnlyAfterItsRiskWasReportedForTheDelay() {
    add("audit", 7);
    add("audit", 7);

    assertThat(dropped(10)).isEmpty();
    assertThat(risks())
        .containsExactly(new Risk("logs", "audit", "max-size", DELAY.toNanos(), false));
    now += DELAY.toNanos() - 1;
    assertThat(dropped(10)).isEmpty();
    now++;
    assertThat(dropped(10)).containsExactly(0);

    units.removeFirst();
    assertThat(dropped(10)).isEmpty();
    assertThat(risks()).singleElement().returns(true, Risk::isDropped);
    now += ofDays(2).toNanos();
    assertThat(dropped(10)).isEmpty();
    assertThat(risks()).isEmpty();
  }

  @Test
  void shorterOfTwoKeptPeriods_isThinnedOnlyAfterTheDelay_andBeforeAnyDrop() {
    var period =
        new RulePeriods.Period(
            ofDays(365), ofDays(365), ofDays(90), List.of(ofDays(7), ofDays(90)));
    rules = new RulePeriods(1, ImmutableTable.of("logs", "audit", period));
    add("audit", 90);
    add("audit", 7);

    assertThat(dropped(10)).isEmpty();
    assertThat(thinned()).isEmpty();
    assertThat(risks()).singleElement().returns(false, Risk::isDropped);

    now += DELAY.toNanos();
    assertThat(dropped(10)).isEmpty();
    assertThat(thinned()).containsExactly(1L);
    assertThat(risks()).anyMatch(Risk::isDropped);

    now += DELAY.dividedBy(12).toNanos();
    assertThat(dropped(10)).containsExactly(1);
  }

  @Test
  void blockedThinning_isReportedBeforeADrop_evenAfterAJumpInTime() {
    add("audit", 7);
    add("audit", 0);
    assertThat(dropped(10)).isEmpty();

    now += ofDays(1).toNanos();
    assertThat(dropped(10)).isEmpty();
    assertThat(risks()).hasSize(1);
    now += DELAY.toNanos();
    assertThat(dropped(10)).containsExactly(1);
  }

  @Test
  void fullDisk_waitsOnlyForTheRules_andForTheAlertAboutKeptData() {
    add("audit", 7);
    add("audit", 7);
    add("long", 0);
    freeBytes = 0;

    rules = RulePeriods.UNKNOWN;
    assertThat(dropped(10)).isEmpty();
    rules = RULES;
    assertThat(dropped(10)).containsExactly(2);
    assertThat(risks()).singleElement().returns(false, Risk::isDropped);
    now += Duration.ofMinutes(3).toNanos();
    assertThat(dropped(10)).containsExactly(2, 0);
    assertThat(risks()).singleElement().returns(true, Risk::isDropped);
  }

  @Test
  void cutoffOfAllShards_takesItsSizeFromShorterPeriods() {
    add("audit", 7);
    add("plain", 0);
    add("audit", 1);

    assertThat(dropped(0, Map.of("audit", 1L, "plain", 1L))).containsExactly(1);
    assertThat(dropped(0)).isEmpty();
    assertThat(thinned()).containsExactly(2L);

    now += DELAY.toNanos();
    assertThat(dropped(0)).isEmpty();
    assertThat(thinned()).isEmpty();
  }

  @Test
  void periods_surviveTheirEncoding() {
    ByteOutput out = new ByteOutput(64);
    RULES.encode(out);

    assertThat(RulePeriods.decode(new ByteInput(out.toByteArray()))).isEqualTo(RULES);
  }
}

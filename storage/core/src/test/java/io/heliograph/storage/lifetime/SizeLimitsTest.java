package io.heliograph.storage.lifetime;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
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
import io.heliograph.storage.lifetime.StoredUnit.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
  private long now = ofDays(1_000).toNanos();
  private long freeBytes = 1L << 40;
  private RulePeriods rules = RULES;
  private final DiskSpace disk = new DiskSpace(() -> freeBytes, 1L << 30);
  private final RetentionGuard guard = new RetentionGuard(() -> now, disk, DELAY);
  private SizeLimits<Integer> limits = new SizeLimits<>(guard, (_, _) -> false);

  /** Adds a unit that is newer than all others. */
  private void add(String tenant, int thinnedDays) {
    add(tenant, thinnedDays, State.SEALED);
  }

  private void add(String tenant, int thinnedDays, State state) {
    int id = units.size();
    units.add(new StoredUnit<>(id, tenant, id, id, 10, ofDays(thinnedDays).toNanos(), state));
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

  private Map<Integer, DropReason> select(Retention configured) {
    return limits.select(
        new Lifetime("logs", configured, rules, _ -> Duration.ZERO), units, Map.of());
  }

  /** Asserts that the limit drops a unit when exactly this time has passed. */
  private void assertDroppedAfter(Duration wait, long limitBytes, int unit) {
    assertThat(dropped(limitBytes)).isEmpty();
    now += wait.toNanos() - 1;
    assertThat(dropped(limitBytes)).isEmpty();
    now++;
    assertThat(dropped(limitBytes)).containsExactly(unit);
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
        .containsExactly(new Risk("logs", "audit", "max-size", now + DELAY.toNanos(), false));
    now += DELAY.toNanos() - 1;
    assertThat(dropped(10)).isEmpty();
    now++;
    assertThat(dropped(10)).containsExactly(0);

    units.removeFirst();
    assertThat(dropped(10)).isEmpty();
    assertThat(risks()).singleElement().returns(true, Risk::isDropped);
    now += ofDays(1).toNanos();
    assertThat(dropped(10)).isEmpty();
    assertThat(risks()).hasSize(1);
    now++;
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

    now += ofMinutes(1).toNanos();
    assertThat(dropped(0)).isEmpty();
    assertThat(thinned()).containsExactly(2L);
    now++;
    assertThat(dropped(0)).isEmpty();
    assertThat(thinned()).isEmpty();
  }

  @Test
  void olderUnit_goesFirst_whereverItIsInTheList() {
    add("plain", 0);
    add("plain", 0);
    add("audit", 7);
    add("audit", 7);
    Collections.reverse(units);
    assertThat(dropped(30)).containsExactly(0);

    units.removeIf(unit -> unit.tenant().equals("plain"));
    assertDroppedAfter(DELAY, 10, 2);
  }

  @Test
  void thinning_hasATwelfthOfTheDelay_beforeTheRiskIsReported() {
    add("audit", 7);
    add("audit", 1);
    assertThat(dropped(10)).isEmpty();

    now += ofMinutes(5).toNanos() - 1;
    assertThat(dropped(10)).isEmpty();
    assertThat(risks()).isEmpty();
    now++;
    assertThat(dropped(10)).isEmpty();
    assertThat(risks())
        .containsExactly(new Risk("logs", "audit", "max-size", now + DELAY.toNanos(), false));
    assertDroppedAfter(DELAY, 10, 1);
  }

  @Test
  void thinningInProgress_getsATwelfthOfTheDelayMore() {
    add("audit", 7);
    add("audit", 1, State.THINNING);
    assertThat(dropped(10)).isEmpty();
    assertThat(thinned()).isEmpty();

    now += ofMinutes(5).toNanos();
    assertDroppedAfter(ofMinutes(65), 10, 1);
  }

  @Test
  void unitWithoutKeptItems_isThinned_butDroppedAtOnceOnAFullDisk() {
    var day = new RulePeriods.Period(ofDays(1), ofDays(1), ofDays(7), List.of(ofDays(1)));
    rules = new RulePeriods(1, ImmutableTable.of("logs", "debug", day));
    add("debug", 0);
    add("debug", 0);

    assertThat(dropped(10)).isEmpty();
    assertThat(thinned()).containsExactly(0L);
    freeBytes = 0;
    assertThat(dropped(10)).containsExactly(0);
    assertThat(risks()).isEmpty();
  }

  @Test
  void delayOfZero_stillWaitsAMinuteForTheRules() {
    limits = new SizeLimits<>(new RetentionGuard(() -> now, disk, Duration.ZERO), (_, _) -> false);
    add("audit", 7);
    add("audit", 7);
    assertThat(dropped(10)).containsExactly(0);

    rules = RulePeriods.UNKNOWN;
    assertDroppedAfter(ofMinutes(1), 10, 0);
  }

  @Test
  void spaceThatATenantsLimitFrees_countsForTheStoresLimit() {
    add("plain", 0);
    add("limited", 0);
    add("limited", 0);

    assertThat(select(new Retention(ofDays(7), 20, Map.of(), Map.of("limited", 10L))))
        .isEqualTo(Map.of(1, DropReason.TENANT_SIZE));
    assertThat(limits.isWaiting()).isFalse();
  }

  @Test
  void onlyTheTenantWhoseLimitSparesData_isWaiting() {
    add("audit", 7);
    add("audit", 7);
    add("plain", 0);

    assertThat(select(new Retention(ofDays(7), 0, Map.of(), Map.of("*", 10L)))).isEmpty();
    assertThat(limits.isWaiting()).isTrue();
    assertThat(limits.isWaiting("audit")).isTrue();
    assertThat(limits.isWaiting("plain")).isFalse();
  }

  @Test
  void unitThatGoesWithAnother_sparesTheNextOne() {
    limits = new SizeLimits<>(guard, (other, dropped) -> other == 3 && dropped == 1);
    add("audit", 0);
    add("plain", 0);
    add("plain", 0);
    add("plain", 0);

    assertThat(dropped(10)).containsExactly(1, 3);
    assertThat(thinned()).containsExactly(0L);
  }

  @Test
  void unitThatIsOpen_orHasOtherPeriods_doesNotGoWithAnother() {
    limits = new SizeLimits<>(guard, (_, _) -> true);
    add("plain", 0);
    add("plain", 0, State.OPEN);
    add("audit", 1);

    assertThat(dropped(10)).containsExactly(0);
  }

  @Test
  void periods_surviveTheirEncoding() {
    ByteOutput out = new ByteOutput(64);
    RULES.encode(out);

    assertThat(RulePeriods.decode(new ByteInput(out.toByteArray()))).isEqualTo(RULES);
  }
}

package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.StateMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class BaselineQuotaTest {

  private final BaselineQuota quota =
      new BaselineQuota(
          900,
          new StateMemory(new MemoryBudget(1L << 40), 1L << 40),
          InstantSource.fixed(Instant.EPOCH));

  private IntUnaryOperator rule(String tenant, int series) {
    IntUnaryOperator rule = quota.forRule(tenant, Duration.ofMinutes(1));
    assertThat(rule.applyAsInt(series)).isEqualTo(series);
    return rule;
  }

  @Test
  void smallerTenant_growsAtTheCostOfTheNewestRules_untilBothAreEqual() {
    IntUnaryOperator small = rule("a", 100);
    IntUnaryOperator older = rule("b", 400);
    IntUnaryOperator newer = rule("b", 390);

    assertThat(small.applyAsInt(200)).isEqualTo(200);
    assertThat(newer.applyAsInt(390)).isEqualTo(300);
    for (int round = 0; round < 2; round++) {
      assertThat(small.applyAsInt(800)).isEqualTo(450);
      assertThat(older.applyAsInt(400)).isEqualTo(400);
      assertThat(newer.applyAsInt(390)).isEqualTo(50);
    }
    assertThat(quota.limitUses()).extracting(LimitUse::used).containsExactly(900L);
  }

  @Test
  void thirdTenant_takesOnlyFromTheLargest() {
    IntUnaryOperator large = rule("a", 800);
    IntUnaryOperator small = rule("b", 100);

    assertThat(rule("c", 1).applyAsInt(1_000)).isEqualTo(400);

    assertThat(large.applyAsInt(800)).isEqualTo(400);
    assertThat(small.applyAsInt(100)).isEqualTo(100);
  }

  @Test
  void newRuleThatDoesNotFit_takesNothing() {
    IntUnaryOperator running = rule("a", 900);

    assertThatThrownBy(() -> rule("b", 451)).hasMessageContaining("no room");
    assertThatThrownBy(() -> rule("a", 1)).hasMessageContaining("no room");

    assertThat(running.applyAsInt(900)).isEqualTo(900);
  }

  @Test
  void baselines_areCharged_andLimitedByOtherState() {
    MemoryBudget budget = new MemoryBudget(1 << 30);
    BaselineQuota small =
        new BaselineQuota(
            900,
            new StateMemory(budget, 10 * AnomalousValues.MODEL_BYTES),
            InstantSource.fixed(Instant.EPOCH));
    var rule = small.forRule("a", Duration.ofMinutes(1));

    assertThat(rule.applyAsInt(5)).isEqualTo(5);
    assertThat(rule.applyAsInt(50)).isEqualTo(10);
    assertThat(budget.usedBytes()).isEqualTo(10L * AnomalousValues.MODEL_BYTES);
    small.release();
    assertThat(budget.usedBytes()).isZero();
  }
}

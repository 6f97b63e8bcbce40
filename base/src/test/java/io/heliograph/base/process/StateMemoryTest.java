package io.heliograph.base.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StateMemoryTest {
  private final MemoryBudget budget = new MemoryBudget(100);
  private final StateMemory memory = new StateMemory(budget, 270);

  @Test
  void greedyPart_leavesRoomForItsTenant_andForOthers() {
    StateMemory rule = memory.ofTenant("a").newPart();

    assertThat(rule.tryUse(121)).isFalse();
    assertThat(rule.tryUse(120)).isTrue();

    assertThat(rule.tryUse(121)).isFalse();
    assertThat(memory.ofTenant("a").newPart().roomBytes()).isEqualTo(40);
    assertThat(memory.ofTenant("b").roomBytes()).isEqualTo(100);
    assertThat(budget.usedBytes()).isEqualTo(120);
  }

  @Test
  void partBeyondItsShare_canShrink() {
    StateMemory part = memory.newPart();
    part.use(300);

    assertThat(part.tryUse(299)).isTrue();
    part.use(0);
    assertThat(budget.usedBytes()).isZero();
  }
}

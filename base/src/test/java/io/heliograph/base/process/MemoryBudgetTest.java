package io.heliograph.base.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MemoryBudgetTest {

  private final MemoryBudget process = MemoryBudget.shared(300);

  @Test
  void tryReserve_greedyParts_leaveMemoryForAnother() {
    MemoryBudget queries = process.part(1000);
    MemoryBudget first = queries.part(1000);
    MemoryBudget second = queries.part(1000);

    assertThat(first.tryReserve("rows", 201)).isFalse();
    for (int i = 0; i < 300; i++) {
      first.tryReserve("rows", 1);
      second.tryReserve("rows", 1);
    }

    assertThat(first.usedBytes()).isEqualTo(120);
    assertThat(second.usedBytes()).isEqualTo(120);
    assertThat(queries.part(1000).freeBytes()).isEqualTo(40);
  }

  @Test
  void priorityPart_getsAllThatIsFree_andKeepsItsGuarantee() {
    process.charge("series", 100);

    assertThat(process.priorityPart(1000).tryReserve("exports", 201)).isFalse();
    assertThat(process.priorityPart(1000).tryReserve("exports", 200)).isTrue();
    assertThat(process.priorityPart(1000).freeBytes()).isEqualTo(2);
  }

  @Test
  void tryReserve_aboveTheLimitOfAParent_reservesNothing() {
    MemoryBudget part = process.part(10).part(100);

    assertThat(part.tryReserve("rows", 11)).isFalse();

    assertThat(part.usedBytes()).isZero();
    assertThat(process.usedBytes()).isZero();
  }

  @Test
  void smallPart_getsMemory_afterChargesHaveTakenAll() {
    MemoryBudget root = MemoryBudget.shared(2_560);
    MemoryBudget queries = root.sharedPart(1_280);
    MemoryBudget large = queries.part(1_280);
    MemoryBudget small = queries.part(1_280);
    large.reserve("rows", 500);
    root.charge("indexing", 2_200);

    assertThat(large.tryReserve("rows", 1)).isFalse();
    assertThat(small.freeBytes()).isEqualTo(10);
    assertThat(small.tryReserve("rows", 10)).isTrue();
    assertThat(small.tryReserve("rows", 1)).isFalse();

    root.chargeTotal("indexing", 2_690);
    assertThat(queries.part(1_280).tryReserve("rows", 1)).isFalse();
  }

  @Test
  void chargingPart_rejectsNothing_andCountsInItsParent() {
    assertThat(process.chargingPart().tryReserve("sealing", 400)).isTrue();

    assertThat(process.usedBytes("sealing")).isEqualTo(400);
  }

  @Test
  void charge_beyondTheLimit_takesTheMemoryFromOtherParts() {
    MemoryBudget state = process.part(10);
    MemoryBudget queries = process.part(100);

    state.chargeTotal("series", 400);
    assertThat(queries.tryReserve("rows", 1)).isFalse();

    state.chargeTotal("series", 270);
    assertThat(queries.freeBytes()).isEqualTo(20);

    state.releaseAll();
    assertThat(process.usedBytes()).isZero();
  }
}

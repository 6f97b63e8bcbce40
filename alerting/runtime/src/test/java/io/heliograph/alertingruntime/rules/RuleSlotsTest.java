package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RuleSlotsTest {
  @Test
  void busyTenant_leavesASlotForAnother() {
    RuleSlots slots = new RuleSlots(2);
    RuleSlots.OfTenant busy = slots.ofNewTenant();
    busy.acquire();
    busy.acquire();

    assertThat(busy.own().availablePermits()).isZero();
    assertThat(slots.ofNewTenant().all().availablePermits()).isEqualTo(1);
  }
}

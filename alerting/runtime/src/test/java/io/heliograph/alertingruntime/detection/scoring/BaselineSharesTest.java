package io.heliograph.alertingruntime.detection.scoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.StateMemory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaselineSharesTest {

  @Test
  void tenants_thatTakeAllTheyMay_stayWithinTheLimit_andLeaveAReserve() {
    BaselineShares shares =
        new BaselineShares(500_000, new StateMemory(new MemoryBudget(1L << 40), 1L << 40));
    List<Long> taken = new ArrayList<>();
    for (int tenant = 0; tenant < 1_000; tenant++) {
      taken.add(Math.max(0, shares.allowance("t" + tenant)));
      shares.use("t" + tenant, taken.getLast());
    }

    assertThat(shares.limitUse("t0").ratio()).isEqualTo(1);
    assertThat(taken.getFirst()).isEqualTo(400_000);
    assertThat(taken.subList(1, 100)).containsOnly(1_000L);
    assertThat(taken.stream().mapToLong(bytes -> bytes).sum()).isEqualTo(500_000);
  }
}

package io.heliograph.demo.trading;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class DemandTest {
  private static final long MORNING = unixNanos("2026-09-21T08:00:00Z");
  private static final Offset<Double> ROUNDING = Offset.offset(1e-6);

  @Test
  void now_hasTheRequestedRate_andTheSameADayBefore() {
    Demand demand = Demand.all(20, MORNING);

    assertThat(demand.at(MORNING)).isEqualTo(20, ROUNDING);
    assertThat(demand.at(MORNING - Duration.ofDays(1).toNanos())).isEqualTo(20, ROUNDING);
  }

  @Test
  void afternoon_isBusierThanNight() {
    Demand demand = Demand.all(20, MORNING);

    assertThat(demand.at(unixNanos("2026-09-21T14:00:00Z"))).isEqualTo(26, ROUNDING);
    assertThat(demand.at(unixNanos("2026-09-21T02:00:00Z"))).isEqualTo(14, ROUNDING);
  }

  @Test
  void share_isSimulated() {
    assertThat(new Demand(20, MORNING, 0.05).at(MORNING)).isEqualTo(1, ROUNDING);
  }

  @Test
  void sample_isOneOfAPowerOfTwo() {
    assertThat(Demand.sample(20, MORNING, 0.4).share()).isEqualTo(1 / 64.0);
    assertThat(Demand.sample(0.3, MORNING, 0.4).share()).isEqualTo(1);
  }

  private static long unixNanos(String time) {
    return Instant.parse(time).getEpochSecond() * 1_000_000_000L;
  }
}

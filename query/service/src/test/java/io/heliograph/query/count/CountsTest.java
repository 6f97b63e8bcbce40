package io.heliograph.query.count;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CountsTest {

  private static final long SECOND = 1_000_000_000L;

  @Test
  void rate_followsASteadyFlow_andFadesWhenItEnds() {
    long begin = Long.MAX_VALUE - 100 * SECOND;
    RecentRate rate = new RecentRate(begin);
    for (int second = 0; second < 150; second++) {
      rate.add(7, begin + second * SECOND);
    }

    assertThat(rate.perSecond(begin + 150 * SECOND)).isEqualTo(7);
    assertThat(rate.perSecond(begin + 210 * SECOND)).isBetween(1.0, 2.0);
    assertThat(rate.perSecond(begin + 240 * SECOND)).isZero();
  }

  @Test
  void inventedTenants_evictTheLeastRecentlyCounted() {
    RecentTenants<long[]> tenants = new RecentTenants<>(() -> new long[1]);
    for (int i = 0; i < 2 * RecentTenants.TENANTS_MAX; i++) {
      tenants.count("steady", own -> own[0]++);
      tenants.count("made-up-" + i, own -> own[0]++);
    }
    long steady = tenants.read("steady", own -> own[0]);

    assertThat(tenants.names()).hasSize(RecentTenants.TENANTS_MAX).doesNotContain("made-up-0");
    assertThat(steady).isEqualTo(2L * RecentTenants.TENANTS_MAX);
  }
}

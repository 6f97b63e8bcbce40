package io.heliograph.server.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cluster.Member;
import io.heliograph.cluster.ServerDetails;
import io.heliograph.cluster.ServerReport;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.storage.budget.TenantBuckets;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedRatesTest {

  private static final String LIMIT = ConfigKey.LIMITS_ITEMS.key();

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final TenantBuckets buckets =
      new TenantBuckets(Map.of("a", 900), Duration.ofSeconds(1), clock::nanoTime);
  private final SharedRates rates = new SharedRates();

  private static Member member(Member.State state, Map<String, Map<String, Long>> demand) {
    ServerReport report =
        new ServerReport(
            new ServerReport.Identity("other", "", "", 0), Duration.ZERO, "", List.of());
    return new Member(
        report, 0, state, new ServerDetails(false, demand, Optional.empty(), Map.of()));
  }

  private long takeAll() {
    long taken = 0;
    while (buckets.of("a").orElseThrow().tryTake(1).isZero()) {
      taken++;
    }
    return taken;
  }

  @Test
  void only_running_servers_with_the_same_limit_get_a_share() {
    rates.add(ConfigKey.LIMITS_ITEMS, buckets);
    Map<String, Map<String, Long>> throttled = Map.of(LIMIT, Map.of("a", 900L));
    assertThat(takeAll()).isEqualTo(900);

    rates.step(
        List.of(
            member(Member.State.READY, throttled),
            member(Member.State.SILENT, throttled),
            member(Member.State.READY, Map.of())));
    clock.advance(Duration.ofSeconds(1));

    assertThat(rates.demand()).isEqualTo(throttled);
    assertThat(takeAll()).isEqualTo(450);
  }
}

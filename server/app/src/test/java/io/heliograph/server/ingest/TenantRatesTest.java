package io.heliograph.server.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.receiver.ingest.IngestOutcome.Limited;
import io.heliograph.receiver.ingest.RateLimit.Amount;
import io.heliograph.storage.budget.TenantBuckets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TenantRatesTest {

  private long nanos;
  private final TenantRates rates =
      new TenantRates(
          new TenantBuckets(Map.of("a", 1_000), Duration.ofSeconds(1), () -> nanos),
          new TenantBuckets(Map.of("a", 10), Duration.ofSeconds(1), () -> nanos));

  @Test
  void tenant_overBothRates_getsTheLongerDelay() {
    assertThat(rates.tryTake("a", new Amount(2_999, 59))).isEmpty();

    assertThat(rates.tryTake("a", new Amount(1, 1)))
        .contains(
            new Limited(
                "limits.items-per-second: tenant rate limit exceeded"
                    + " (expected: at most 10 items per second)",
                Duration.ofSeconds(5)));
    assertThat(rates.tryTake("b", new Amount(1, 1))).isEmpty();
  }

  @Test
  void request_rejectedByOneRateLimit_consumesNothingOfTheOther() {
    assertThat(rates.tryTake("a", new Amount(1, 19))).isEmpty();
    assertThat(rates.tryTake("a", new Amount(1_000_000, 1))).isPresent();

    nanos += Duration.ofSeconds(1).toNanos();

    assertThat(rates.tryTake("a", new Amount(1, 1))).isEmpty();
  }
}

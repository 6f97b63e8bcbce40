package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.notification.OutageNotice;
import io.heliograph.alerting.notification.Receipts.Role;
import io.heliograph.cluster.Lease;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogOutageTest {

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private long lastEpoch = 7;
  private Duration unavailable = Duration.ZERO;

  private final LogOutage outage =
      new LogOutage(
          new Lease() {
            @Override
            public long epoch() {
              return 0;
            }

            @Override
            public long lastEpoch() {
              return lastEpoch;
            }

            @Override
            public Duration logUnavailableFor() {
              return unavailable;
            }

            @Override
            public IngestLog log() {
              throw new AssertionError("the log is not used");
            }
          },
          clock::nanoTime);

  private Optional<OutageNotice> check(long atSeconds, long unavailableSeconds) {
    clock.advance(Duration.ofSeconds(atSeconds).minusMillis(clock.millis()));
    unavailable = Duration.ofSeconds(unavailableSeconds);
    return outage.check(clock.millis());
  }

  @Test
  void leaderElectionOrPausedProcess_isNoOutage() {
    assertThat(check(20, 15)).isEmpty();
    assertThat(outage.isDataMissing()).isTrue();
    assertThat(check(100, 80)).isEmpty();
    assertThat(check(101, 0)).isEmpty();
    assertThat(outage.epoch()).isZero();
    assertThat(outage.isDataMissing()).isFalse();
  }

  @Test
  void disconnectedLeader_standsIn_thenOnlyResolvesForAnHour() {
    check(40, 30);
    check(41, 31);
    assertThat(check(42, 32)).contains(new OutageNotice(OutageNotice.Kind.KAFKA, "", 10_000, 0));
    assertThat(outage.epoch()).isEqualTo(7);
    assertThat(outage.role()).isEqualTo(Role.STAND_IN);

    lastEpoch = 0;
    assertThat(check(100, 0))
        .contains(new OutageNotice(OutageNotice.Kind.KAFKA, "", 10_000, 100_000));
    assertThat(outage.role()).isEqualTo(Role.FORMER_STAND_IN);
    assertThat(outage.isDataMissing()).isTrue();
    assertThat(check(160, 0)).isEmpty();
    assertThat(outage.isDataMissing()).isFalse();
    assertThat(outage.epoch()).isEqualTo(7);
    check(3_700, 0);
    assertThat(outage.epoch()).isZero();
  }
}

package io.heliograph.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class PacerTest {

  private Duration now = Duration.ZERO;
  private Duration busyUntil = Duration.ZERO;
  private Duration stopsAt = Duration.ofDays(1);
  private final Pacer pacer =
      new Pacer(
          () -> now.compareTo(busyUntil) < 0,
          () -> now.toNanos(),
          time -> {
            now = now.plus(time);
            return now.compareTo(stopsAt) < 0;
          });

  @Test
  void idleServer_isNotWaitedFor() {
    pacer.awaitNextStep();

    assertThat(now).isZero();
  }

  @Test
  void busyServer_isWaitedForUntilItHasBeenIdleForASecond() {
    busyUntil = Duration.ofSeconds(30);

    pacer.awaitNextStep();

    assertThat(now).isBetween(Duration.ofMillis(30_900), Duration.ofSeconds(31));
  }

  @Test
  void constantLoad_allowsAStepPerSecondAfterTheFirstMinutes_untilTheTimeIsUsedUp() {
    busyUntil = Duration.ofDays(1);

    pacer.awaitNextStep();
    Duration first = now;
    pacer.awaitNextStep();

    assertThat(first).isGreaterThan(Pacer.WAIT_FOR_IDLE_MAX);
    assertThat(now.minus(first)).isEqualTo(Pacer.IDLE_TIME);
    now = Pacer.RUN_TIME_MAX;
    assertThatThrownBy(pacer::awaitNextStep).isInstanceOf(CancellationException.class);
  }

  @Test
  void stoppingServer_endsTheWait() {
    busyUntil = Duration.ofDays(1);
    stopsAt = Duration.ofSeconds(5);

    assertThatThrownBy(pacer::awaitNextStep).isInstanceOf(CancellationException.class);
    assertThat(now).isEqualTo(stopsAt);
  }
}

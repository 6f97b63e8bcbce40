package io.heliograph.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardedClockTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration ERROR = Duration.ofDays(60);
  private static final Duration DELAY = Duration.ofHours(1);

  private final VirtualClock wall = new VirtualClock(START);
  private final GuardedClock clock = new GuardedClock(wall, wall::nanoTime, DELAY);

  private long trueTime() {
    return UnixNanos.of(START) + wall.nanoTime();
  }

  private void pass(Duration time) {
    var _ = clock.read();
    wall.advance(time);
  }

  @Test
  void clockAhead_expiresNothing_andIsTrustedAtOnceWhenCorrected() {
    wall.jump(ERROR);
    pass(DELAY.minusSeconds(1));
    assertThat(clock.read().earliest()).isEqualTo(trueTime());

    wall.jump(ERROR.negated());

    assertThat(clock.read())
        .isEqualTo(new GuardedClock.Reading(trueTime(), trueTime(), trueTime()));
  }

  @Test
  void clockBehind_doesNotMakeNewDataOld_evenIfTheRequestIsAppendedAfterTheCorrection() {
    wall.jump(ERROR.negated());
    pass(Duration.ofSeconds(90));
    long stamped = wall.unixNanos();
    assertThat(clock.receivedTime(stamped)).isEqualTo(trueTime());

    wall.jump(ERROR);

    assertThat(clock.receivedTime(stamped)).isEqualTo(trueTime());
    assertThat(clock.read().earliest()).isEqualTo(trueTime());
  }

  @Test
  void correctClock_changesNoReceivedTime() {
    long slow = wall.unixNanos();
    pass(Duration.ofMinutes(2));

    assertThat(clock.receivedTime(slow)).isEqualTo(slow);
  }

  @Test
  void downtime_isTrustedAfterTheDelay_andDataIsReceivedAtTheNewTimeAtOnce() {
    clock.resume(trueTime() - ERROR.toNanos());
    pass(DELAY.minusSeconds(1));
    assertThat(clock.read().earliest()).isEqualTo(trueTime() - ERROR.toNanos());
    assertThat(clock.receivedTime(trueTime())).isEqualTo(trueTime());

    pass(Duration.ofSeconds(1));

    assertThat(clock.read().earliest()).isEqualTo(trueTime());
  }

  @Test
  void restart_holdsNothing() {
    clock.resume(trueTime() - Duration.ofMinutes(4).toNanos());

    assertThat(clock.read().earliest()).isEqualTo(trueTime());
  }

  @Test
  void secondJump_restartsTheDelay() {
    clock.resume(trueTime() - Duration.ofDays(1).toNanos());
    pass(DELAY.minusSeconds(1));
    wall.jump(ERROR);
    pass(Duration.ofMinutes(1));

    assertThat(clock.read().earliest()).isLessThan(trueTime());
  }

  @Test
  void wrongMember_followsTheOthers_howeverLongItIsWrong() {
    for (Duration error : List.of(ERROR, ERROR.multipliedBy(-2))) {
      wall.jump(error);
      for (int peers = 1; peers <= 2; peers++) {
        clock.peers(List.of(trueTime(), trueTime()).subList(0, peers));
        pass(DELAY.multipliedBy(2));

        assertThat(clock.read().earliest()).isEqualTo(trueTime());
        assertThat(clock.receivedTime(wall.unixNanos())).isEqualTo(trueTime());
      }
    }
  }

  @Test
  void correctMember_ignoresAWrongOne() {
    for (long error : List.of(ERROR.toNanos(), -ERROR.toNanos())) {
      for (int peers = 1; peers <= 2; peers++) {
        clock.peers(List.of(trueTime() + error, trueTime()).subList(0, peers));
        pass(DELAY.multipliedBy(2));

        assertThat(clock.read().earliest()).isEqualTo(trueTime());
        assertThat(clock.read().latest()).isEqualTo(trueTime());
      }
    }
  }
}

package io.heliograph.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class IdleMachineTest {

  private final List<Duration> pauses = new ArrayList<>();

  @Test
  void await_returnsWhenTheLoadHasFallen() throws IOException, InterruptedException {
    IdleMachine.await(DoubleStream.of(3, 0.51, 0.5, 9).iterator()::nextDouble, 2, pauses::add);

    assertThat(pauses).hasSize(2);
  }

  @Test
  void await_onAMachineThatStaysBusy_failsAfterTheTimeout() {
    assertThatIOException()
        .isThrownBy(() -> IdleMachine.await(() -> 2, 2, pauses::add))
        .withMessageContainingAll("load average 2.00 on 2 cores", "--no-wait");

    assertThat(pauses.stream().reduce(Duration.ZERO, Duration::plus)).hasMinutes(15);
  }
}

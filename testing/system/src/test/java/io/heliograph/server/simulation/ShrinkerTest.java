package io.heliograph.server.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkerTest {

  @Test
  void only_the_steps_that_cause_the_failure_remain_in_their_order() {
    List<Object> cause = List.of(2, "kill", 7);
    List<Object> steps = List.of(1, 0.5, 2, 3, "restart", 4, "kill", 5, 1.5, 6, 7, 8);

    assertThat(Shrinker.shrink(steps, rest -> rest.containsAll(cause))).isEqualTo(cause);
  }
}

package io.heliograph.demo.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultCycleTest {
  private final FleetSimulation simulation = new FleetSimulation(Fleet.of(FleetShape.of(1, 60)), 0);
  private final FaultCycle cycle =
      new FaultCycle(simulation, List.of(FaultKind.NODE, FaultKind.ZONE));

  /** Returns the initial of the active fault at the end of each minute. */
  private String run(int minutes, boolean isOn) {
    StringBuilder initials = new StringBuilder();
    for (int minute = 0; minute < minutes; minute++) {
      for (int i = 0; i < 12; i++) {
        cycle.update(isOn);
        simulation.advance(0);
      }
      initials.append(
          simulation.faults().isEmpty()
              ? '.'
              : simulation.faults().getFirst().kind().label().charAt(0));
    }
    return initials.toString();
  }

  @Test
  void faults_rotate_with_pauses() {
    assertThat(run(37, true)).isEqualTo("nnnnnnn...........zzzzzzz...........n");
  }

  @Test
  void switching_off_and_on_skips_to_the_next_fault() {
    assertThat(run(1, false) + run(2, true) + run(1, false) + run(8, true))
        .isEqualTo(".nn.zzzzzzz.");
  }
}

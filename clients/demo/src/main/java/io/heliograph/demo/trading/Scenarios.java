package io.heliograph.demo.trading;

import java.util.List;

/**
 * What can be switched while the system runs.
 *
 * @param fault while it is on, ledger 4.2.1 is rolled out, whose transactions collide
 * @param burst while it is on, ten times as much comes in as usual, and nothing else changes
 */
public record Scenarios(Scenario fault, Scenario burst) {

  public static Scenarios of(boolean isFaultOn, boolean isBurstOn) {
    return new Scenarios(new Scenario("fault", isFaultOn), new Scenario("burst", isBurstOn));
  }

  public List<Scenario> all() {
    return List.of(fault, burst);
  }
}

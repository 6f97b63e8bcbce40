package io.heliograph.demo.trading;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A scenario that can be switched on or off while the trading system runs.
 *
 * <p>Thread-safe.
 */
public final class Scenario {
  private final String name;
  private final AtomicBoolean isOn;

  /**
   * @param name a single word, used in the control URL
   */
  public Scenario(String name, boolean isOn) {
    this.name = name;
    this.isOn = new AtomicBoolean(isOn);
  }

  public String name() {
    return name;
  }

  public boolean isOn() {
    return isOn.get();
  }

  public void turn(boolean on) {
    isOn.set(on);
  }
}

package io.heliograph.demo.trading;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The switch for something that can happen to the trading system while it runs.
 *
 * <p>Thread-safe.
 */
public final class Scenario {
  private final String name;
  private final AtomicBoolean isOn;

  /**
   * @param name one word, by which it is switched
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

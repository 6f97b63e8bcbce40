package io.heliograph.objectstore.cache;

import com.google.common.base.Ticker;
import io.heliograph.testkit.VirtualClock;

/** The time of a cache in tests. */
public final class Tickers {

  private Tickers() {}

  public static Ticker of(VirtualClock clock) {
    return new Ticker() {
      @Override
      public long read() {
        return clock.nanoTime();
      }
    };
  }
}

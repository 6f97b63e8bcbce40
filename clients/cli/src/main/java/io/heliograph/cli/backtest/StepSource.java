package io.heliograph.cli.backtest;

import io.heliograph.detection.Step;
import java.io.IOException;
import java.util.function.Consumer;

/** Steps of the past. */
interface StepSource {

  /** When the first step begins, or any time before it; 0 if there is none. */
  long firstUnixSeconds() throws IOException;

  /** When the last step begins; 0 if there is none. */
  long lastUnixSeconds() throws IOException;

  /** Hands over each step in the order of time. */
  void forEach(Consumer<Step> consumer) throws IOException;
}

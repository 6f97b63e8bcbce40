package io.heliograph.cli.backtest;

import io.heliograph.detection.Step;
import java.io.IOException;
import java.util.function.Consumer;

/** A source of historical steps. */
interface StepSource {

  /** Returns a time at or before the start of the first step, or 0 if there are no steps. */
  long firstUnixSeconds() throws IOException;

  /** Returns the start of the last step, or 0 if there are no steps. */
  long lastUnixSeconds() throws IOException;

  /** Passes each step to the consumer in time order. */
  void forEach(Consumer<Step> consumer) throws IOException;
}

package io.heliograph.demo;

import java.time.Duration;

/** A simulated system that sends telemetry. Run by one thread; any thread may stop it. */
interface Workload {
  /**
   * Backfills history of the given length, unless stopped earlier.
   *
   * @return the number of spans sent
   */
  long sendHistory(Duration length) throws ExportFailedException, InterruptedException;

  /** Runs in real time until stopped, or until the duration has elapsed. */
  void run(Duration duration) throws ExportFailedException, InterruptedException;

  /** Makes the other methods return soon. */
  void stop();
}

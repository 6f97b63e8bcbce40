package io.heliograph.bench.process;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.function.DoubleSupplier;

/** Waits until nothing else uses the machine, such as the build that precedes a benchmark. */
public final class IdleMachine {

  /** The kernel updates the load average at this interval. */
  private static final Duration POLL = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** Pauses the calling thread. */
  @FunctionalInterface
  interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  private IdleMachine() {}

  /** Whether a machine with this one-minute load average counts as idle. */
  public static boolean isIdle(double loadAverage, int cores) {
    return loadAverage <= cores / 4.0;
  }

  /**
   * Returns once this machine is idle, or immediately if it reports no load average.
   *
   * @throws IOException if it stays busy for 15 minutes
   */
  public static void await() throws IOException, InterruptedException {
    await(
        ManagementFactory.getOperatingSystemMXBean()::getSystemLoadAverage,
        Runtime.getRuntime().availableProcessors(),
        Thread::sleep);
  }

  static void await(DoubleSupplier loadAverage, int cores, Sleeper sleeper)
      throws IOException, InterruptedException {
    for (Duration waited = Duration.ZERO; ; waited = waited.plus(POLL)) {
      double load = loadAverage.getAsDouble();
      if (isIdle(load, cores)) {
        return;
      }
      String state = String.format(Locale.ROOT, "load average %.2f on %d cores", load, cores);
      if (waited.compareTo(TIMEOUT) >= 0) {
        throw new IOException(
            "the machine is still busy after %d minutes: %s; stop the other programs, or pass --no-wait"
                .formatted(TIMEOUT.toMinutes(), state));
      }
      if (waited.isZero()) {
        System.err.println("waiting for an idle machine: " + state);
      }
      sleeper.sleep(POLL);
    }
  }
}

package io.heliograph.bench.server;

import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.ThreadTimes;
import java.io.IOException;
import java.time.Duration;

/**
 * Runs unmeasured rounds of load until the server's JIT has warmed up, which takes a few minutes.
 */
public final class WarmUp {

  private static final int ROUNDS_MAX = 16;

  /** The JVM is warm once JIT compilation uses less than this fraction of a core in a round. */
  private static final double COMPILING_SHARE = 0.05;

  private WarmUp() {}

  /** One round of load. All rounds have the same length. */
  @FunctionalInterface
  public interface Round {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Warms up the server and returns the number of rounds needed.
   *
   * @param length the length of a round
   */
  public static int run(MeasuredProcess server, Duration length, Round round)
      throws IOException, InterruptedException {
    int rounds = 0;
    boolean isWarm = false;
    while (!isWarm && rounds < ROUNDS_MAX) {
      ThreadTimes before = server.threadTimes();
      round.run();
      CpuTime compiling = server.threadTimes().since(before).compiling();
      isWarm = compiling.nanos() < COMPILING_SHARE * length.toNanos();
      rounds++;
    }
    return rounds;
  }
}

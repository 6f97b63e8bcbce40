package io.heliograph.bench.race;

import com.google.common.math.Quantiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The latencies and the server's CPU time of one query. Confined to one thread. */
final class Latencies {

  private final Competitor server;
  private final List<Long> nanos = new ArrayList<>();
  private long cpuNanos;
  private long compilingNanos;

  Latencies(Competitor server) {
    this.server = server;
  }

  /**
   * Repeats the query for {@code period}, at least once, and checks the last response.
   *
   * @throws IOException if the query fails, or its response is empty or partial
   */
  void record(HttpQuery query, Duration period) throws IOException {
    Responses.requireComplete(recordUnchecked(query, period));
  }

  /** Like {@link #record}, but returns the last response, which may be empty. */
  byte[] recordUnchecked(HttpQuery query, Duration period) throws IOException {
    long compilingBefore = server.process().compilingNanos();
    long cpuBefore = server.cpuNanos();
    long start = System.nanoTime();
    byte[] response;
    do {
      long began = System.nanoTime();
      response = query.send();
      nanos.add(System.nanoTime() - began);
    } while (System.nanoTime() - start < period.toNanos());
    cpuNanos += server.cpuNanos() - cpuBefore;
    // A compiler thread that has ended makes the difference negative.
    compilingNanos += Math.max(0, server.process().compilingNanos() - compilingBefore);
    return response;
  }

  double medianMillis() {
    return Quantiles.median().compute(nanos) / 1e6;
  }

  double meanCpuMillis() {
    return cpuNanos / 1e6 / nanos.size();
  }

  double meanCpuMillisWithoutJit() {
    return Math.max(0, cpuNanos - compilingNanos) / 1e6 / nanos.size();
  }
}

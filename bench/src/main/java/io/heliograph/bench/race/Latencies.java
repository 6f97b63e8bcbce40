package io.heliograph.bench.race;

import com.google.common.math.Quantiles;
import io.heliograph.bench.process.ThreadTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The latencies and the server's CPU time of one operation: a query, or the queries of a page.
 * Confined to one thread.
 */
final class Latencies {

  /** The number of connections that a browser opens to one host. */
  private static final int CONNECTIONS = 6;

  private final Competitor server;
  private final List<Long> nanos = new ArrayList<>();
  private long cpuNanos;
  private long compilingNanos;

  Latencies(Competitor server) {
    this.server = server;
  }

  /**
   * Repeats the operation for {@code period}, at least once, and checks the last responses.
   *
   * @param queries sent at the same time; the operation ends with the last response
   * @throws IOException if a query fails, or its response is empty or partial
   */
  void record(List<HttpQuery> queries, Duration period) throws IOException, InterruptedException {
    for (byte[] response : recordUnchecked(queries, period)) {
      Responses.requireComplete(response);
    }
  }

  /** Like {@link #record}, but returns the last responses, which may be empty. */
  List<byte[]> recordUnchecked(List<HttpQuery> queries, Duration period)
      throws IOException, InterruptedException {
    List<byte[]> responses;
    try (ExecutorService connections = Executors.newFixedThreadPool(CONNECTIONS)) {
      ThreadTimes threadsBefore = server.process().threadTimes();
      long cpuBefore = server.cpuNanos();
      long start = System.nanoTime();
      do {
        long began = System.nanoTime();
        responses =
            queries.size() == 1
                ? List.of(queries.getFirst().send())
                : sendAll(queries, connections);
        nanos.add(System.nanoTime() - began);
      } while (System.nanoTime() - start < period.toNanos());
      cpuNanos += server.cpuNanos() - cpuBefore;
      // A compiler thread that has ended makes the difference negative.
      compilingNanos +=
          Math.max(0, server.process().threadTimes().since(threadsBefore).compiling().nanos());
    }
    return responses;
  }

  private static List<byte[]> sendAll(List<HttpQuery> queries, ExecutorService connections)
      throws IOException, InterruptedException {
    List<Callable<byte[]>> calls =
        queries.stream().<Callable<byte[]>>map(query -> query::send).toList();
    List<byte[]> responses = new ArrayList<>();
    for (Future<byte[]> response : connections.invokeAll(calls)) {
      try {
        responses.add(response.get());
      } catch (ExecutionException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return responses;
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

package io.heliograph.bench.server;

import io.heliograph.bench.data.Signal;
import io.heliograph.bench.data.Traffic;
import io.heliograph.bench.load.LoadGenerator;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.process.MeasuredProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * One of several servers that a benchmark compares, with its totals since counting began. Confined
 * to one thread.
 *
 * <p>Servers that are loaded at the same time compete for the cores, and the machine's speed can
 * change between separate runs. The servers therefore receive load in turns, so that such a change
 * affects all of them. The order rotates, so that none is always first. A server's CPU time also
 * counts during the other servers' turns, because its merges continue then.
 */
final class ComparedServer implements AutoCloseable {

  private static final int CONNECTIONS = 2;
  private static final int SENDERS = 8;

  private final ServerUnderTest server;
  private final OtlpTarget target;
  private final Map<Signal, Long> storedItems = new EnumMap<>(Signal.class);
  private long items;
  private long workNanosBefore;

  /**
   * @param server the server, which this object now owns
   */
  ComparedServer(ServerUnderTest server) {
    this.server = server;
    this.target = server.grpcTarget(CONNECTIONS);
  }

  void beginCount() throws IOException {
    items = 0;
    workNanosBefore = workNanos();
  }

  /** Returns the number of items since counting began. */
  long items() {
    return items;
  }

  /** Returns the CPU time per item since counting began, excluding JIT compilation. */
  double itemMicros() throws IOException {
    return (workNanos() - workNanosBefore) / 1e3 / items;
  }

  /** Returns the CPU time since the server started, excluding JIT compilation. */
  long workNanos() throws IOException {
    MeasuredProcess process = server.process();
    process.requireAlive();
    return process.workNanos();
  }

  /** Stops the server, and returns the disk usage per item of all that it has received. */
  double stopAndMeasureItemBytes(Signal signal) throws IOException, InterruptedException {
    return (double) server.stopAndMeasure(signal) / storedItems.getOrDefault(signal, 0L);
  }

  /** Sends the next pass and waits until it is searchable. */
  private void takeTurn(Traffic traffic) throws IOException, InterruptedException {
    long sent = LoadGenerator.run(traffic, target, SENDERS);
    items += sent;
    storedItems.merge(traffic.signal(), sent, Long::sum);
    server.awaitApplied(traffic.signal());
  }

  /** Loads the servers in turn, rotating which goes first, and then makes their data durable. */
  static void takeTurns(List<ComparedServer> servers, List<Traffic> traffic, Duration minDuration)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    for (int round = 0; System.nanoTime() - startNanos < minDuration.toNanos(); round++) {
      for (int i = 0; i < servers.size(); i++) {
        int next = (round + i) % servers.size();
        servers.get(next).takeTurn(traffic.get(next));
      }
    }
    servers.forEach(compared -> compared.server.flush());
  }

  @Override
  public void close() {
    target.close();
    server.close();
  }
}

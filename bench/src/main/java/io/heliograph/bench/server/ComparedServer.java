package io.heliograph.bench.server;

import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.bench.data.Traffic;
import io.heliograph.bench.load.LoadGenerator;
import io.heliograph.bench.load.LoadOptions;
import io.heliograph.bench.load.LoadReport;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * One of several servers that a benchmark compares, with its totals since counting began. Confined
 * to one thread.
 *
 * <p>Servers that are loaded at the same time compete for the cores, and the machine's speed can
 * change between separate runs. The servers therefore receive load in turns, so that such a change
 * affects all of them. The order rotates, so that none is always first. A server's CPU time also
 * counts during the other servers' turns, because its merges continue then.
 */
public final class ComparedServer implements AutoCloseable {

  public static final int CONNECTIONS = 2;
  private static final int SIGNIFICANT_DIGITS = 3;

  /**
   * A read of an empty time range, which measures little more than the round trip and the wait for
   * the log.
   */
  private static final ListMetricsRequest EMPTY_READ =
      ListMetricsRequest.newBuilder()
          .setRange(TimeRange.newBuilder().setStartUnixNano(1).setEndUnixNano(2))
          .build();

  private final ServerUnderTest server;
  private final OtlpTarget target;
  private final Histogram ackNanos = new Histogram(SIGNIFICANT_DIGITS);
  private long items;
  private long throttled;
  private long busyNanos;
  private long cpuNanosBefore;
  private long compilingNanosBefore;

  /**
   * The counted totals.
   *
   * @param busyNanos the total time from each turn's first request until its data was searchable
   * @param compilingNanos the part of {@code cpuNanos} used by the JIT compilers
   */
  public record Count(
      long items,
      long throttled,
      long busyNanos,
      long cpuNanos,
      long compilingNanos,
      Histogram ackNanos) {

    /** Returns the CPU time per item in microseconds, excluding JIT compilation. */
    public double itemMicros() {
      return (cpuNanos - compilingNanos) / 1e3 / items;
    }

    public double itemMicrosWithCompiling() {
      return cpuNanos / 1e3 / items;
    }
  }

  /**
   * @param server the server, which this object now owns
   */
  public ComparedServer(ServerUnderTest server) {
    this(server, server.grpcTarget(CONNECTIONS));
  }

  /** Takes ownership of a server and of the target that sends to it. */
  public ComparedServer(ServerUnderTest server, OtlpTarget target) {
    this.server = server;
    this.target = target;
  }

  public ServerUnderTest server() {
    return server;
  }

  public void beginCount() {
    items = 0;
    throttled = 0;
    busyNanos = 0;
    ackNanos.reset();
    cpuNanosBefore = server.process().cpuTime().nanos();
    compilingNanosBefore = server.process().threadTimes().compiling().nanos();
  }

  /** Sends the next pass and waits until it is searchable. */
  public void takeTurn(Traffic traffic, LoadOptions options)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    LoadReport report = LoadGenerator.run(traffic.next(), target, options);
    server.awaitApplied(traffic.signal());
    busyNanos += System.nanoTime() - startNanos;
    items += report.items();
    throttled += report.throttled();
    ackNanos.add(report.ackNanos());
  }

  /** Loads the servers in turn, rotating which goes first, and returns the number of rounds. */
  public static int takeTurns(
      List<ComparedServer> servers, List<Traffic> traffic, int senders, Duration minDuration)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    int rounds = 0;
    for (; System.nanoTime() - startNanos < minDuration.toNanos(); rounds++) {
      for (int i = 0; i < servers.size(); i++) {
        int next = (rounds + i) % servers.size();
        servers.get(next).takeTurn(traffic.get(next), LoadOptions.once(senders));
      }
    }
    return rounds;
  }

  public static void flush(List<ComparedServer> servers) {
    servers.forEach(server -> server.server().flush());
  }

  public Count count() throws IOException {
    server.process().requireAlive();
    return new Count(
        items,
        throttled,
        busyNanos,
        server.process().cpuTime().nanos() - cpuNanosBefore,
        server.process().threadTimes().compiling().nanos() - compilingNanosBefore,
        ackNanos.copy());
  }

  /** Runs empty reads sequentially for a duration and returns their latencies in nanoseconds. */
  public Histogram timeReads(boolean isStrong, Duration length) {
    Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
    try (HeliographClient client = isStrong ? server.strongClient() : server.client()) {
      long endNanos = System.nanoTime() + length.toNanos();
      do {
        long startNanos = System.nanoTime();
        var _ = client.listMetrics(EMPTY_READ);
        nanos.recordValue(System.nanoTime() - startNanos);
      } while (System.nanoTime() - endNanos < 0);
    }
    return nanos;
  }

  @Override
  public void close() {
    target.close();
    server.close();
  }
}

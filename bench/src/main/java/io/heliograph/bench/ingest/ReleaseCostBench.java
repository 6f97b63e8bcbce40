package io.heliograph.bench.ingest;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.data.Traffic;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ComparedServer;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the CPU time per item with that of a release. The two servers take turns with the same
 * requests, so that a change in the machine's speed affects both.
 */
public final class ReleaseCostBench {

  private static final long PERCENT_MAX = 110;
  private static final int SENDERS = 8;

  /** Longer than the pauses of background work. */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);

  private static final double IDLE_CORES_MAX = 0.05;
  private static final int IDLE_INTERVALS_MAX = 40;

  private ReleaseCostBench() {}

  /**
   * @param work an empty directory for the servers' data
   * @param phase for each signal, the length of the warm-up, and that of the counted load
   */
  public static Verdict run(
      ServerCommandLine current,
      ServerCommandLine release,
      List<RequestFile> signals,
      Path work,
      Duration phase)
      throws IOException, InterruptedException {
    Verdict verdict = new Verdict();
    try (ComparedServer ours = start(current, work.resolve("current"));
        ComparedServer released = start(release, work.resolve("release"))) {
      List<ComparedServer> both = List.of(ours, released);
      for (RequestFile file : signals) {
        String name = DataSet.nameOf(file.signal());
        System.err.println("regression: " + name);
        List<Traffic> traffic =
            List.of(Traffic.withoutLateSpans(file), Traffic.withoutLateSpans(file));
        ingest(both, traffic, phase);
        both.forEach(ComparedServer::beginCount);
        ingest(both, traffic, phase);
        ComparedServer.Count count = ours.count();
        double before = released.count().itemMicros();
        verdict.add(name + ", counted", (double) count.items(), "items");
        verdict.add(name + ", CPU per item", count.itemMicros(), "µs");
        verdict.add(name + ", in the release", before, "µs");
        verdict.atMost(name + ", ratio", 100 * count.itemMicros() / before, "%", PERCENT_MAX);
      }
    }
    return verdict;
  }

  /** The warm-up of queries would run whenever the other server has its turn. */
  private static ComparedServer start(ServerCommandLine command, Path directory)
      throws IOException, InterruptedException {
    List<String> settings = new ArrayList<>(WarmCostBench.SETTINGS);
    settings.add("--set=warm-up=false");
    return new ComparedServer(ServerUnderTest.start(command, directory, settings));
  }

  /** Sends the load, and waits until all background work has ended. */
  private static void ingest(List<ComparedServer> servers, List<Traffic> traffic, Duration length)
      throws IOException, InterruptedException {
    var _ = ComparedServer.takeTurns(servers, traffic, SENDERS, length);
    ComparedServer.flush(servers);
    for (int i = 0; i < IDLE_INTERVALS_MAX; i++) {
      long before = workNanos(servers);
      Thread.sleep(IDLE_INTERVAL);
      if (workNanos(servers) - before < IDLE_CORES_MAX * servers.size() * IDLE_INTERVAL.toNanos()) {
        return;
      }
    }
    throw new IOException(
        "a server is still busy %d s after the load; see server.out in the work directory"
            .formatted(IDLE_INTERVALS_MAX * IDLE_INTERVAL.toSeconds()));
  }

  private static long workNanos(List<ComparedServer> servers) throws IOException {
    long nanos = 0;
    for (ComparedServer server : servers) {
      ComparedServer.Count count = server.count();
      nanos += count.cpuNanos() - count.compilingNanos();
    }
    return nanos;
  }
}

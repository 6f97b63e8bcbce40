package io.heliograph.bench.server;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.data.Traffic;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the CPU time and disk per item with those of a release. The two servers take turns with
 * the same requests, so that a change in the machine's speed affects both.
 */
public final class ReleaseCostBench {

  private static final long PERCENT_MAX = 110;

  /**
   * A partition is at most a quarter of its store's size limit, so these limits reduce it from 8 or
   * 10 GiB of requests to 1 GiB. Several partitions are then sealed during the measurement, and the
   * cost per item includes its share of sealing. With the default size, the measurement would
   * include either no sealing or the sealing of many earlier items.
   */
  private static final List<String> SIZE_LIMITS =
      List.of("--set=traces.max-size=4GiB", "--set=logs.max-size=4GiB");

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
            List.of(
                new Traffic(file, InstantSource.system()),
                new Traffic(file, InstantSource.system()));
        ingest(both, traffic, phase);
        ours.beginCount();
        released.beginCount();
        ingest(both, traffic, phase);
        double now = ours.itemMicros();
        double before = released.itemMicros();
        verdict.add(name + ", counted", (double) ours.items(), "items");
        verdict.add(name + ", CPU per item", now, "µs");
        verdict.add(name + ", in the release", before, "µs");
        verdict.atMost(name + ", ratio", 100 * now / before, "%", PERCENT_MAX);
      }
      for (RequestFile file : signals) {
        String name = DataSet.nameOf(file.signal());
        verdict.add(name + ", disk per item", ours.stopAndMeasureItemBytes(file.signal()), "B");
        verdict.add(
            name + ", disk in the release", released.stopAndMeasureItemBytes(file.signal()), "B");
      }
    }
    return verdict;
  }

  /** The warm-up of queries would run whenever the other server has its turn. */
  private static ComparedServer start(ServerCommandLine command, Path directory)
      throws IOException, InterruptedException {
    List<String> settings = new ArrayList<>(ServerUnderTest.LONG_TIMEOUTS);
    settings.addAll(SIZE_LIMITS);
    settings.add("--set=warm-up=false");
    return new ComparedServer(ServerUnderTest.start(command, directory, settings));
  }

  /** Sends the load, and waits until all background work has ended. */
  private static void ingest(List<ComparedServer> servers, List<Traffic> traffic, Duration length)
      throws IOException, InterruptedException {
    ComparedServer.takeTurns(servers, traffic, length);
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
      nanos += server.workNanos();
    }
    return nanos;
  }
}

package io.heliograph.bench.race;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.DirectoryTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Generates seeded data with otlpload and sends it to servers. Confined to one thread. */
final class Workload {

  /** A trace has 30 spans on average, so this is 93,000 spans per second. */
  private static final int FLEET_TRACES_PER_SECOND = 3_100;

  private static final int FLEET_RECORDS_PER_SECOND = 35_000;

  private final Otlpload otlpload;
  private final Path directory;
  private final long seed;

  /**
   * @param directory for the generated requests, which are deleted once they are sent
   */
  Workload(Otlpload otlpload, Path directory, long seed) {
    this.otlpload = otlpload;
    this.directory = directory;
    this.seed = seed;
  }

  /**
   * Sends the spans or log records of 600 services to each server, at the rates of the capacity
   * plan. Each of the 5,000 pods exports every five seconds, or when it has 512 items.
   */
  void sendFleet(Signal signal, SecondRange range, List<Competitor> servers)
      throws IOException, InterruptedException {
    long traces = FLEET_TRACES_PER_SECOND * range.length();
    long records = signal == Signal.LOGS ? FLEET_RECORDS_PER_SECOND * range.length() : 0;
    otlpload.run(
        List.of(
            "gen",
            "-seed=" + seed,
            "-traces=" + traces,
            "-logs=" + records,
            // One query searches for the third needle.
            "-needle-every=" + Math.clamp(records / 4, 1, 1_000_000),
            "-series=0",
            "-samples-per-series=1",
            "-span=" + range.length() + "s",
            "-start=" + range.first(),
            "-desks=25",
            "-pods=5000",
            "-batch-delay=5s",
            "-out=" + directory));
    send(signal, servers);
  }

  private void send(Signal signal, List<Competitor> servers)
      throws IOException, InterruptedException {
    for (Competitor server : servers) {
      if (server.title().equals(ClickHouse.CLICKSTACK)) {
        ClickHouse.load(server, otlpload, signal, directory);
        continue;
      }
      otlpload.run(
          List.of(
              "send",
              "-in=" + directory,
              "-signal=" + DataSet.nameOf(signal),
              "-populate=false",
              server.destination()));
    }
    DirectoryTree.delete(directory);
  }
}

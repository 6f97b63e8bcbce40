package io.heliograph.bench.firm;

import io.heliograph.bench.pages.Chromium;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;

/**
 * Starts the servers for each kind of run. Confined to one thread.
 *
 * @param directory an empty directory for the servers
 * @param history the telemetry that a server gets before the measurement
 * @param outage the duration of an outage
 */
public record FirmBench(
    ServerCommandLine command, Path directory, long seed, Duration history, Duration outage) {
  /** Runs the outage and the restart. */
  public Verdict run(double scale, int viewers, Chromium chromium, Duration pageBound)
      throws IOException, InterruptedException {
    try (Firm firm = start(command, "firm", FirmSize.of(scale))) {
      firm.fill();
      Verdict verdict = new Verdict();
      new Outage(firm, chromium, verdict).run(viewers, outage, pageBound);
      return verdict;
    }
  }

  /** Measures each dimension at a tenth of its size and at its full size, on a new server. */
  public Verdict grow(List<Dimension> dimensions) throws IOException, InterruptedException {
    Growth growth = new Growth();
    for (Dimension dimension : dimensions) {
      for (int percent : List.of(10, 100)) {
        // The warm-up's CPU time would hide that of a small dimension.
        try (Firm firm =
            new Firm(
                command,
                directory.resolve(dimension + "-" + percent),
                List.of("--set=warm-up=false"),
                Growth.sizeOf(dimension, percent / 100.0),
                seed,
                historyStart())) {
          growth.measure(firm, dimension, percent + " %", outage);
        }
      }
    }
    return growth.verdict();
  }

  public Verdict age(double scale, int days, Chromium chromium, Duration pageBound)
      throws IOException, InterruptedException {
    Path offset = directory.resolve("clock-offset");
    SkippingServer clock = new SkippingServer(offset);
    var skipping =
        new ServerCommandLine(command.hosting(SkippingServer.class, List.of(offset.toString())));
    try (Firm firm = start(skipping, "aged", FirmSize.of(scale))) {
      firm.fill();
      return new Ageing(firm, clock).run(days, chromium, pageBound);
    }
  }

  /** Compares one server with two shards on Kafka. */
  public Verdict compareShards(double scale) throws IOException, InterruptedException {
    Instant start = historyStart();
    FirmSize size = FirmSize.of(scale);
    Files.createDirectories(directory.resolve("shard-0"));
    for (String file : List.of("cluster.token", "shard-0/admin.token")) {
      Files.writeString(
          directory.resolve(file), HexFormat.of().formatHex(SecureRandom.getSeed(32)));
    }
    try (Brokers brokers = Brokers.start(Files.createDirectories(directory.resolve("kafka")));
        Firm single = new Firm(command, directory.resolve("single"), List.of(), size, seed, start);
        Firm sharded =
            new Firm(
                command,
                directory.resolve("shard-0"),
                shardSettings(brokers, 0),
                size,
                seed,
                start);
        ServerUnderTest second =
            ServerUnderTest.start(
                command,
                directory.resolve("shard-1"),
                Firm.withAuthentication(sharded.directory, shardSettings(brokers, 1)))) {
      sharded.server.awaitCaughtUp();
      second.awaitCaughtUp();
      sharded.api.call(
          "ClusterService/ChangeShards", "{\"add\": [{\"number\": 1}], \"now\": true}");
      sharded.startLoad();
      single.startLoad();
      // A new rule is evaluated at once, so rules that start a minute apart see different data.
      sharded.createDocuments();
      single.createDocuments();
      Verdict verdict = new SameOutage(single, sharded).run(outage);
      verdict.atLeast(
          "data on the second shard",
          100
              * new FirmApi(second.queryPort(), sharded.api.token()).metric("store_size_bytes")
              / sharded.api.metric("store_size_bytes"),
          "% of the first",
          50);
      return verdict;
    }
  }

  private List<String> shardSettings(Brokers brokers, int shard) {
    return List.of(
        "--set=ingest-log.kafka.brokers=" + String.join(",", brokers.addresses()),
        "--set=cluster.shard=" + shard,
        "--set=cluster.token-file=" + directory.resolve("cluster.token"));
  }

  private Firm start(ServerCommandLine server, String name, FirmSize size)
      throws IOException, InterruptedException {
    return new Firm(server, directory.resolve(name), List.of(), size, seed, historyStart());
  }

  private Instant historyStart() {
    return Instant.now().minus(history).truncatedTo(ChronoUnit.SECONDS);
  }
}

package io.heliograph.bench.race;

import com.google.common.io.Closer;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.PageCache;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Fills Heliograph and its peers with the same data, then runs the same queries on each in turn:
 * once after a start, then repeatedly. All run with default settings and result caches bypassed.
 * Confined to one thread.
 */
public final class QueryRace {

  static final int ROUNDS = 3;

  private final ServerCommandLine command;
  private final Otlpload otlpload;
  private final RaceOptions options;
  private final Optional<ClickHouse> clickHouse;

  public QueryRace(
      ServerCommandLine command,
      Otlpload otlpload,
      RaceOptions options,
      Optional<ClickHouse> clickHouse) {
    this.command = command;
    this.otlpload = otlpload;
    this.options = options;
    this.clickHouse = clickHouse;
  }

  /**
   * The results of one signal.
   *
   * @param first each query's first execution after a start
   */
  public record Results(Section first, List<Section> repeated) {}

  /** Measures servers that are idle, and have not run a query yet. Heliograph is the first. */
  interface Measurement<T> {
    T run(SecondRange range, List<Competitor> servers) throws IOException, InterruptedException;
  }

  /**
   * The data of a race.
   *
   * @param settings Heliograph's options
   * @param queried the range of the queries, given the end of the data in Unix seconds
   */
  record Contents(List<String> settings, LongFunction<SecondRange> queried, Sender sender) {}

  /** Sends data that ends at {@code end}, in Unix seconds, to empty servers. */
  interface Sender {
    void send(Workload workload, long end, List<Competitor> servers)
        throws IOException, InterruptedException;
  }

  /**
   * Starts the servers, fills and restarts them if they are empty, and runs a measurement.
   *
   * @param directory for the servers' data; servers that an earlier run filled are not filled again
   */
  <T> T withServers(Signal signal, Contents contents, Path directory, Measurement<T> measurement)
      throws IOException, InterruptedException {
    SecondRange range;
    try (Closer running = Closer.create()) {
      List<Competitor> servers = start(signal, contents.settings(), directory, running);
      long end =
          end(
              directory,
              Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(10)));
      range = contents.queried().apply(end);
      if (!fill(signal, contents.sender(), servers, end, directory)) {
        return measurement.run(range, prepared(servers));
      }
    }
    try (Closer running = Closer.create()) {
      return measurement.run(
          range, prepared(start(signal, contents.settings(), directory, running)));
    }
  }

  /** Starts Heliograph and the installed peers, and registers them with {@code running}. */
  private List<Competitor> start(
      Signal signal, List<String> settings, Path directory, Closer running)
      throws IOException, InterruptedException {
    ServerUnderTest heliograph =
        ServerUnderTest.start(command, directory.resolve("heliograph"), settings);
    running.register(heliograph::close);
    heliograph.awaitCaughtUp();
    List<Competitor> servers = new ArrayList<>(List.of(Competitor.of(heliograph, signal)));
    for (PeerProgram peer : PeerProgram.of(signal)) {
      if (peer.isInstalled()) {
        Competitor started = Competitor.start(peer, signal, directory.resolve(peer.program()));
        running.register(started.process()::close);
        servers.add(started);
      }
    }
    if (clickHouse.isPresent()) {
      servers.addAll(clickHouse.get().start(directory.resolve("clickhouse"), running));
    }
    return servers;
  }

  static List<Competitor> prepared(List<Competitor> servers)
      throws IOException, InterruptedException {
    for (Competitor server : servers) {
      server.awaitIdle();
      PageCache.load(server.store());
    }
    // Loads the driver's HTTP classes, which would add to the first query's time.
    var _ = new HttpQuery(servers.getFirst().root() + "/readyz", "", false).send();
    return servers;
  }

  /** Adds notes on Heliograph's settings and on skipped peers to a table, and returns it. */
  RaceTable noted(RaceTable table, Signal signal, List<String> settings) {
    settings.forEach(setting -> table.addNote("Heliograph ran with `" + setting + "`."));
    for (PeerProgram peer : PeerProgram.of(signal)) {
      if (!peer.isInstalled()) {
        table.addNote(
            "%s was skipped: `%s` is not on the PATH.".formatted(peer.title(), peer.program()));
      }
    }
    if (clickHouse.isEmpty()) {
      table.addNote("ClickHouse was skipped: `--clickhouse` was not given.");
    }
    return table;
  }

  /** The time of the newest data, which the first run in a directory chooses. */
  private static long end(Path directory, Instant proposed) throws IOException {
    Path endFile = directory.resolve("end");
    if (!Files.exists(endFile)) {
      Files.writeString(endFile, proposed.toString());
    }
    return Instant.parse(Files.readString(endFile)).getEpochSecond();
  }

  /** Fills the servers that are still empty, and returns whether there were any. */
  private boolean fill(
      Signal signal, Sender sender, List<Competitor> servers, long end, Path directory)
      throws IOException, InterruptedException {
    List<Competitor> empty =
        servers.stream()
            .filter(server -> !server.title().equals(ClickHouse.TUNED))
            .filter(server -> !Files.exists(filled(directory, server.title())))
            .toList();
    if (empty.isEmpty()) {
      return false;
    }
    System.err.println("queries: sending " + DataSet.nameOf(signal));
    sender.send(new Workload(otlpload, directory.resolve("requests"), options.seed()), end, empty);
    for (Competitor server : empty) {
      server.awaitIdle();
      Files.createFile(filled(directory, server.title()));
    }
    return true;
  }

  private static Path filled(Path directory, String title) {
    return directory.resolve(title + ".filled");
  }

  /** Measures a query on each server. A failure is noted in the table, and has no cost. */
  Map<String, RaceTable.Cost> costs(
      Signal signal,
      RaceQuery query,
      SecondRange range,
      List<Competitor> servers,
      RaceTable table,
      boolean isRepeated)
      throws InterruptedException {
    return costs(options, signal, query, range, servers, table, isRepeated);
  }

  static Map<String, RaceTable.Cost> costs(
      RaceOptions options,
      Signal signal,
      RaceQuery query,
      SecondRange range,
      List<Competitor> servers,
      RaceTable table,
      boolean isRepeated)
      throws InterruptedException {
    System.err.println("queries: " + query.name());
    Map<Competitor, Latencies> running = new LinkedHashMap<>();
    servers.forEach(server -> running.put(server, new Latencies(server)));
    for (int round = 0; round <= (isRepeated ? ROUNDS : 0); round++) {
      for (Map.Entry<Competitor, Latencies> entry : new LinkedHashMap<>(running).entrySet()) {
        Competitor server = entry.getKey();
        HttpQuery request = server.request(signal, query, range).withoutCache();
        try {
          if (!isRepeated) {
            entry.getValue().record(request, Duration.ZERO);
          } else if (round == 0) {
            new Latencies(server).record(request, options.warmUp());
          } else {
            entry.getValue().record(request, options.round());
          }
        } catch (IOException e) {
          table.addFailure(query.name(), server.title(), String.valueOf(e.getMessage()));
          running.remove(server);
        }
      }
    }
    Map<String, RaceTable.Cost> costs = new LinkedHashMap<>();
    running.forEach((server, latencies) -> costs.put(server.title(), table.costOf(latencies)));
    return costs;
  }
}

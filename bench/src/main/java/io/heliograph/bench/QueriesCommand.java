package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.race.ClickHouse;
import io.heliograph.bench.race.FleetRace;
import io.heliograph.bench.race.QueryRace;
import io.heliograph.bench.race.RaceOptions;
import io.heliograph.bench.result.RunEnvironment;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the latency of LogQL and TraceQL queries against the peers. */
@Command(
    name = "queries",
    description = "LogQL and TraceQL against the peers on the PATH, on the same data.",
    mixinStandardHelpOptions = true)
final class QueriesCommand implements Callable<Integer> {

  /** With less, some queries for quiet services would select nothing. */
  private static final double QUICK_SHARE = 0.2;

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--signal",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "logs,traces",
      description = "signals to measure (${DEFAULT-VALUE})")
  private List<Signal> signals = new ArrayList<>();

  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      defaultValue = "1",
      description = "multiplies the duration of the data, which is 30 s")
  private double scale;

  @Option(
      names = "--only",
      paramLabel = "TEXT",
      description = "only queries with TEXT in their name")
  private String only = "";

  @Option(names = "--held-out", description = "other queries of the same kinds, not used in tuning")
  private boolean isHeldOut;

  @Option(
      names = "--reuse-data",
      description = "keep the servers' data from the last run with this scale and seed")
  private boolean reusesData;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "4",
      description = "of each query on each server (${DEFAULT-VALUE})")
  private int warmUpSeconds;

  @Option(
      names = "--clickhouse",
      paramLabel = "PYTHON",
      description = "a Python with the chdb package; adds ClickHouse")
  private Optional<Path> python = Optional.empty();

  @Option(
      names = "--fleet",
      required = true,
      description = "the data: logs and traces of 600 services at the full rate")
  private boolean isOfFleet;

  @Override
  public Integer call() throws Exception {
    if (signals.contains(Signal.METRICS)) {
      System.err.println("--signal metrics: use 'heliograph bench kubernetes' to measure PromQL");
      return ExitCode.USAGE;
    }
    RaceOptions race =
        options.isQuick()
            ? new RaceOptions(
                scale * QUICK_SHARE, options.seed(), only, Duration.ZERO, Duration.ZERO)
            : new RaceOptions(
                scale,
                options.seed(),
                only,
                Duration.ofSeconds(warmUpSeconds),
                Duration.ofMillis(700));
    String scaleText = BigDecimal.valueOf(race.scale()).stripTrailingZeros().toPlainString();
    RunEnvironment runEnvironment =
        options.runEnvironment("otlpload, seed " + options.seed() + ", scale " + scaleText);
    Path script = BenchOptions.root().resolve("bench/clickhouse/server.py");
    QueryRace queries =
        new QueryRace(
            BenchOptions.server(),
            options.otlpload(),
            race,
            python.map(path -> new ClickHouse(path, script)));
    if (!only.isEmpty()) {
      options.markPartial();
    }
    boolean hasEqualValues = true;
    for (Signal signal : signals) {
      FleetRace.Results results =
          new FleetRace(queries, race, signal).run(isHeldOut, directory(signal, scaleText));
      write(signal, scaleText, runEnvironment, results.tables());
      hasEqualValues &= results.hasEqualValues();
    }
    return hasEqualValues ? 0 : 1;
  }

  private void write(
      Signal signal, String scaleText, RunEnvironment runEnvironment, QueryRace.Results results)
      throws IOException {
    String name = name(signal) + (isHeldOut ? "-held-out" : "");
    String result = scale == 1 ? name : name + "-x" + scaleText;
    options.write(
        "first-" + result,
        "Each query once after a start, against the peers",
        runEnvironment,
        List.of(results.first()));
    options.write(result, "Queries against the peers", runEnvironment, results.repeated());
  }

  private String name(Signal signal) {
    return "queries-" + (isOfFleet ? "fleet-" : "") + DataSet.nameOf(signal);
  }

  private Path directory(Signal signal, String scaleText) throws IOException {
    String data = name(signal) + "-x" + scaleText + "-seed" + options.seed();
    return reusesData ? options.keptDirectory(data) : options.workDirectory(data);
  }
}

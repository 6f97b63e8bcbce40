package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.race.ClickHouse;
import io.heliograph.bench.race.PercentileRace;
import io.heliograph.bench.race.QueryRace;
import io.heliograph.bench.race.RaceOptions;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.ingestlog.Signal;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the latency of LogQL, TraceQL and PromQL queries against the peers. */
@Command(
    name = "queries",
    description = "LogQL, TraceQL and PromQL against the peers on the PATH, on the same data.",
    mixinStandardHelpOptions = true)
final class QueriesCommand implements Callable<Integer> {

  private static final double QUICK_SHARE = 0.02;

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--signal",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "logs,traces,metrics",
      description = "signals to measure (${DEFAULT-VALUE})")
  private List<Signal> signals = new ArrayList<>();

  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      defaultValue = "1",
      description = "1 is 4 million log records, 3.6 million spans and 50,000 series")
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
      description = "a Python with the chdb package; adds ClickHouse for logs and traces")
  private Optional<Path> python = Optional.empty();

  @Option(
      names = "--percentiles",
      description = "instead, exact percentiles of spans against estimates and ClickHouse")
  private boolean isOfPercentiles;

  @Override
  public Integer call() throws Exception {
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
    if (isOfPercentiles) {
      options.write(
          "percentiles",
          "Exact percentiles",
          runEnvironment,
          new PercentileRace(queries).run(directory(Signal.TRACES, scaleText)));
      return 0;
    }
    for (Signal signal : signals) {
      String name = "queries-" + DataSet.nameOf(signal) + (isHeldOut ? "-held-out" : "");
      QueryRace.Results results = queries.run(signal, isHeldOut, directory(signal, scaleText));
      String result = scale == 1 ? name : name + "-x" + scaleText;
      options.write(
          "first-" + result,
          "Each query once after a start, against the peers",
          runEnvironment,
          List.of(results.first()));
      options.write(result, "Queries against the peers", runEnvironment, results.repeated());
    }
    return 0;
  }

  private Path directory(Signal signal, String scaleText) throws IOException {
    String data = "queries-" + DataSet.nameOf(signal) + "-x" + scaleText + "-seed" + options.seed();
    return reusesData ? options.keptDirectory(data) : options.workDirectory(data);
  }
}

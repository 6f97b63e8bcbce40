package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.query.HostileBench;
import io.heliograph.bench.result.RunEnvironment;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures ingest throughput under hostile queries. */
@Command(
    name = "hostile",
    description = "The rate of ingest without and with a hundred hostile queries at a time.",
    mixinStandardHelpOptions = true)
final class HostileCommand implements Callable<Integer> {

  private static final Duration PHASE = Duration.ofSeconds(30);
  private static final Duration QUICK_PHASE = Duration.ofSeconds(15);

  @Mixin private BenchOptions options = new BenchOptions();

  @Mixin private SignalOption signals = new SignalOption();

  @Option(
      names = "--queries",
      paramLabel = "N",
      defaultValue = "100",
      description = "concurrent queries (${DEFAULT-VALUE})")
  private int queries;

  @Override
  public Integer call() throws Exception {
    DataSet data = options.dataSet();
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    HostileBench bench =
        new HostileBench(
            BenchOptions.server(),
            data,
            options.workDirectory("hostile"),
            new HostileBench.Options(
                queries, options.isQuick() ? QUICK_PHASE : PHASE, options.seed()));
    options.writeEach(
        "hostile", "Ingest under hostile queries", runEnvironment, bench.run(signals.selected()));
    return 0;
  }
}

package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.ingest.AccessBench;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.ingestlog.Signal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the cost of TLS and authentication. */
@Command(
    name = "access",
    description = "CPU per item with TLS and a token, compared with a server without either.",
    mixinStandardHelpOptions = true)
final class AccessCommand implements Callable<Integer> {

  /**
   * The data that each server receives per round. A warm server ingests each signal in one or two
   * seconds.
   */
  private static final DataSetSize ROUND = new DataSetSize(6_000, 200_000, 20_000, 15);

  private static final Duration PHASE = Duration.ofSeconds(115);
  private static final Duration QUICK_PHASE = Duration.ofSeconds(4);

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--signal",
      paramLabel = "S",
      split = ",",
      description = "traces, logs, metrics (traces); several share the time, and are less warm")
  private List<Signal> signals = List.of(Signal.TRACES);

  @Override
  public Integer call() throws Exception {
    DataSet data = options.dataSet(ROUND);
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    AccessBench bench =
        new AccessBench(
            BenchOptions.server(),
            options.workDirectory("access"),
            (options.isQuick() ? QUICK_PHASE : PHASE).dividedBy(signals.size()));
    options.write(
        BenchOptions.resultName("access", signals),
        "TLS and authentication",
        runEnvironment,
        bench.run(data, signals));
    return 0;
  }
}

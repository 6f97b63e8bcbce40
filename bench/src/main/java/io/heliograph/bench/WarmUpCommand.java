package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.start.WarmUpBench;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares a newly started server with a warm one. */
@Command(
    name = "warm-up",
    description = "CPU of the first million spans against a warm server's.",
    mixinStandardHelpOptions = true)
final class WarmUpCommand implements Callable<Integer> {

  /** A million spans, and little of the other signals, which are not sent. */
  private static final DataSetSize ROUND = new DataSetSize(33_500, 100_000, 2_000, 25);

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "12",
      description = "rounds of a million spans; the last third counts as warm (${DEFAULT-VALUE})")
  private int rounds;

  @Override
  public Integer call() throws Exception {
    WarmUpBench bench =
        new WarmUpBench(BenchOptions.server(), options.workDirectory("warm-up"), rounds);
    DataSet data = options.dataSet(ROUND);
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    options.write(
        "warm-up", "After a start, against warm", runEnvironment, List.of(bench.run(data)));
    return 0;
  }
}

package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.query.ExplainBench;
import io.heliograph.bench.result.RunEnvironment;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the query that compares two sets of items. */
@Command(
    name = "explain",
    description = "Time, CPU and memory to find the attributes that distinguish a selection.",
    mixinStandardHelpOptions = true)
final class ExplainBenchCommand implements Callable<Integer> {

  /** A million minus one request. Above a million items, the server would sample. */
  private static final long ITEMS = 999_000;

  private static final long QUICK_ITEMS = 50_000;
  private static final int REPETITIONS = 20;
  private static final int QUICK_REPETITIONS = 2;

  @Mixin private BenchOptions options = new BenchOptions();

  @Override
  public Integer call() throws Exception {
    DataSet data = options.dataSet();
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    ExplainBench bench =
        new ExplainBench(
            BenchOptions.server(),
            data,
            options.workDirectory("explain"),
            options.isQuick() ? QUICK_ITEMS : ITEMS,
            options.isQuick() ? QUICK_REPETITIONS : REPETITIONS);
    options.write("explain", "Explaining a selection", runEnvironment, bench.run());
    return 0;
  }
}

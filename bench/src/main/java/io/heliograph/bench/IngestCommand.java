package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.ingest.IngestBench;
import io.heliograph.bench.ingest.IngestOptions;
import io.heliograph.bench.ingest.WarmCostBench;
import io.heliograph.bench.result.RunEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the whole server under load, and compares it with peers. */
@Command(
    name = "ingest",
    description = {
      "Cost per item, freshness and query latency for each signal.",
      "Peers on the PATH get the same bytes: victoria-traces, victoria-logs, victoria-metrics,"
          + " prometheus."
    },
    mixinStandardHelpOptions = true)
final class IngestCommand implements Callable<Integer> {

  private static final Duration FRESHNESS = Duration.ofSeconds(60);
  private static final Duration QUICK_FRESHNESS = Duration.ofSeconds(6);
  private static final int READS = 2_000;
  private static final int QUICK_READS = 50;

  /** The data that is sent repeatedly. Each pass shifts its data points by the time they cover. */
  private static final DataSetSize PASS = new DataSetSize(12_000, 400_000, 16_000, 120);

  private static final Duration ROUND = Duration.ofSeconds(10);
  private static final Duration QUICK_ROUND = Duration.ofMillis(500);

  @Mixin private BenchOptions options = new BenchOptions();

  @Mixin private SignalOption signals = new SignalOption();

  @Option(names = "--http", description = "send to Heliograph over HTTP instead of gRPC")
  private boolean isHttp;

  @Option(
      names = "--connections",
      paramLabel = "N",
      defaultValue = "2",
      description = "of gRPC (${DEFAULT-VALUE})")
  private int connections;

  @Option(
      names = "--senders",
      paramLabel = "N",
      defaultValue = "8",
      description = "concurrent requests (${DEFAULT-VALUE})")
  private int senders;

  @Option(
      names = "--items-per-request",
      paramLabel = "N",
      description = "requests of N items, and only the CPU per item in warm servers")
  private @Nullable Integer requestItems;

  @Override
  public Integer call() throws Exception {
    IngestOptions ingest =
        new IngestOptions(
            connections,
            senders,
            isHttp,
            IngestOptions.SETTLE,
            options.isQuick() ? QUICK_FRESHNESS : FRESHNESS,
            options.isQuick() ? QUICK_READS : READS);
    if (requestItems == null) {
      measureAll(ingest);
    } else {
      measureWarmCost(ingest, requestItems);
    }
    return 0;
  }

  private void measureAll(IngestOptions ingest) throws IOException, InterruptedException {
    DataSet data = options.dataSet();
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    IngestBench bench =
        new IngestBench(BenchOptions.server(), data, options.workDirectory("ingest"), ingest);
    options.writeEach(
        "ingest", "Ingest and reads, end to end", runEnvironment, bench.run(signals.selected()));
  }

  private void measureWarmCost(IngestOptions ingest, int items)
      throws IOException, InterruptedException {
    DataSet data =
        options.dataSetOf((options.isQuick() ? DataSetSize.QUICK : PASS).inRequestsOf(items));
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    WarmCostBench bench =
        new WarmCostBench(
            BenchOptions.server(),
            options.workDirectory("ingest"),
            ingest,
            options.isQuick() ? QUICK_ROUND : ROUND);
    options.writeEach(
        "ingest-" + items + "-items",
        "Requests of " + items + " items, warm",
        runEnvironment,
        bench.run(data, signals.selected()));
  }
}

package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.ReleaseBuild;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ReleaseCostBench;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that ingestion has not become more expensive since a release. */
@Command(
    name = "regression",
    description =
        "Ingest CPU and disk per item beside the last release. Exits with 1 if the CPU rose by over a tenth.",
    mixinStandardHelpOptions = true)
final class RegressionCommand implements Callable<Integer> {

  /** One turn of a server, which takes a few seconds. */
  private static final DataSetSize PASS = new DataSetSize(6_000, 200_000, 8_000, 60, 40);

  private static final DataSetSize QUICK_PASS = new DataSetSize(3_000, 100_000, 8_000, 25, 40);
  private static final Duration PHASE = Duration.ofSeconds(40);
  private static final Duration QUICK_PHASE = Duration.ofMillis(500);

  @Mixin private BenchOptions options = new BenchOptions();

  @Mixin private SignalOption signals = new SignalOption();

  @Option(
      names = "--release",
      paramLabel = "COMMIT",
      description = "the hash or tag to compare with (the newest in CHANGELOG.md)")
  private @Nullable String release;

  @Override
  public Integer call() throws Exception {
    if (release != null || signals.selected().size() < Signal.values().length) {
      options.markPartial();
    }
    Path root = BenchOptions.root();
    String commit = release == null ? ReleaseBuild.last(root) : release;
    DataSet data = options.dataSet(options.isQuick() ? QUICK_PASS : PASS);
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    ServerCommandLine released =
        ReleaseBuild.server(root, commit, options.keptDirectory("release"));
    List<RequestFile> files = new ArrayList<>();
    for (Signal signal : signals.selected()) {
      files.add(data.open(signal));
    }
    Path work = options.workDirectory("regression");
    Verdict verdict =
        ReleaseCostBench.run(
            BenchOptions.server(), released, files, work, options.isQuick() ? QUICK_PHASE : PHASE);
    options.write("regression", "Ingest CPU beside " + commit, runEnvironment, verdict.sections());
    DirectoryTree.delete(work);
    return verdict.isMet() ? 0 : 1;
  }
}

package io.heliograph.evaluation;

import io.heliograph.bench.BenchOptions;
import io.heliograph.bench.gauge.GaugeBench;
import io.heliograph.bench.gauge.LabelledSeries;
import io.heliograph.bench.result.RunEnvironment;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the accuracy of anomaly detection on individual series. */
@Command(
    name = "gauges",
    description = "Detected events and false positives on public labelled series.",
    mixinStandardHelpOptions = true)
final class GaugesCommand implements Callable<Integer> {

  @Mixin private BenchOptions options = new BenchOptions(Evaluation.RESULTS);

  @Override
  public Integer call() throws Exception {
    RunEnvironment runEnvironment =
        options.runEnvironment("data/detection of the third-party data");
    Optional<Path> thirdParty = options.thirdParty();
    List<LabelledSeries> series =
        thirdParty.isEmpty()
            ? List.of()
            : LabelledSeries.read(thirdParty.get(), options.workDirectory("gauges"));
    if (series.isEmpty()) {
      System.err.println("skipped: no labelled series; pass their directory as --third-party DIR");
      return 0;
    }
    options.write("gauges", "Anomalies in single series", runEnvironment, GaugeBench.run(series));
    return 0;
  }
}

package io.heliograph.evaluation;

import io.heliograph.bench.BenchOptions;
import io.heliograph.bench.detection.DetectionBench;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.detection.DetectorSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the accuracy of anomaly detection on generated and recorded faults. */
@Command(
    name = "detection",
    description =
        "Precision, recall and delay of anomaly detection on generated and recorded faults.",
    mixinStandardHelpOptions = true)
final class DetectionBenchCommand implements Callable<Integer> {

  @Mixin private BenchOptions options = new BenchOptions(Evaluation.RESULTS);

  @Option(
      names = "--fleets",
      paramLabel = "N",
      defaultValue = "10",
      description = "number of fleets, with consecutive seeds from --seed (${DEFAULT-VALUE})")
  private int fleets;

  @Option(
      names = "--candidate",
      paramLabel = "NAME=VALUE",
      description = "other detector settings, such as alone=5.5,together=4")
  private @Nullable String candidate;

  @Override
  public Integer call() throws Exception {
    DetectorSettings settings =
        candidate == null ? DetectorSettings.STANDARD : DetectorSettings.parse(candidate);
    long lastSeed = options.seed() + (options.isQuick() ? 1 : fleets) - 1;
    List<Long> seeds = LongStream.rangeClosed(options.seed(), lastSeed).boxed().toList();
    RunEnvironment runEnvironment =
        options.runEnvironment("fleets of seeds " + options.seed() + " to " + lastSeed);
    Optional<Path> recordings =
        options
            .thirdParty()
            .map(root -> root.resolve("data/recorded-faults"))
            .filter(Files::isDirectory);
    if (recordings.isEmpty()) {
      System.err.println("skipped: the recorded faults; pass --third-party DIR to include them");
    }
    options.write(
        "detection",
        "Detection of faults",
        runEnvironment,
        DetectionBench.run(seeds, settings, recordings));
    return 0;
  }
}

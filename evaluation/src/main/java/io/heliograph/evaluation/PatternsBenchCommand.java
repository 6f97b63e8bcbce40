package io.heliograph.evaluation;

import io.heliograph.bench.BenchOptions;
import io.heliograph.bench.pattern.PatternBench;
import io.heliograph.bench.result.RunEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the grouping accuracy of log patterns. */
@Command(
    name = "patterns",
    description = "Grouping accuracy of log patterns on loghub's labelled samples.",
    mixinStandardHelpOptions = true)
final class PatternsBenchCommand implements Callable<Integer> {

  private static final String DATA = "data/loghub";

  @Mixin private BenchOptions options = new BenchOptions(Evaluation.RESULTS);

  @Override
  public Integer call() throws Exception {
    Optional<Path> loghub =
        options.thirdParty().map(root -> root.resolve(DATA)).filter(Files::isDirectory);
    if (loghub.isEmpty()) {
      System.err.println(
          "skipped: no labelled logs; copy logpai/loghub to DIR/"
              + DATA
              + " and pass --third-party DIR");
      return 0;
    }
    RunEnvironment environment = options.runEnvironment(DATA + " of the third-party data");
    options.write(
        "patterns",
        "Grouping accuracy of log patterns",
        environment,
        PatternBench.run(loghub.get(), options.workDirectory("patterns")));
    return 0;
  }
}

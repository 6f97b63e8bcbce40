package io.heliograph.evaluation;

import io.heliograph.bench.BenchOptions;
import io.heliograph.bench.cause.CaseFile;
import io.heliograph.bench.cause.RootCauseBench;
import io.heliograph.bench.result.RunEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures root-cause analysis. */
@Command(
    name = "root-cause",
    description = "Accuracy of root-cause analysis on recorded faults.",
    mixinStandardHelpOptions = true)
final class RootCauseBenchCommand implements Callable<Integer> {

  private static final String DATA = "data/recorded-faults";

  @Mixin private BenchOptions options = new BenchOptions(Evaluation.RESULTS);

  @Override
  public Integer call() throws Exception {
    Optional<Path> recordings =
        options.thirdParty().map(root -> root.resolve(DATA)).filter(Files::isDirectory);
    if (recordings.isEmpty()) {
      System.err.println(
          "skipped: no recorded faults; put them in DIR/" + DATA + " and pass --third-party DIR");
      return 0;
    }
    RunEnvironment environment =
        options.runEnvironment(
            DATA
                + " of the third-party data: recordings and labels by Guangba Yu and others, Nezha, ESEC/FSE 2023 (MIT licence)");
    RootCauseBench bench =
        new RootCauseBench(
            BenchOptions.server(), recordings.get(), options.workDirectory("root-cause"));
    CaseFile cases = CaseFile.create(options.keptDirectory(CaseFile.DIRECTORY), "recorded-faults");
    options.write(
        "root-cause", "Root-cause analysis on recorded faults", environment, bench.accuracy(cases));
    return 0;
  }
}

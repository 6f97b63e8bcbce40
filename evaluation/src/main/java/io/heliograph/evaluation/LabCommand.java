package io.heliograph.evaluation;

import io.heliograph.bench.BenchOptions;
import io.heliograph.bench.cause.CaseFile;
import io.heliograph.bench.lab.LabBench;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Scores recordings of the fault lab. */
@Command(
    name = "lab",
    description = "Root causes and incidents for recordings of the fault lab (evaluation/lab).",
    mixinStandardHelpOptions = true)
final class LabCommand implements Callable<Integer> {

  private enum Part {
    CAUSES,
    INCIDENTS
  }

  @Mixin private BenchOptions options = new BenchOptions(Evaluation.RESULTS);

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "a directory with labels.csv and recording.bin or recording.bin.zst")
  private List<Path> directories = new ArrayList<>();

  @Option(names = "--only", paramLabel = "PART", description = "causes or incidents")
  private @Nullable Part only;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "lab",
      description =
          "name of the result's files, and of the system for fit-ranking (${DEFAULT-VALUE})")
  private String name = "";

  @Option(
      names = "--drift",
      paramLabel = "FACTOR",
      description = "for incidents, all latencies drift to this multiple before the faults")
  private double drift = 1;

  @Override
  public Integer call() throws Exception {
    if (only != null) {
      options.markPartial();
    }
    RunEnvironment environment = options.runEnvironment("recordings with injected faults");
    List<Section> sections = new ArrayList<>();
    try (ServerUnderTest server =
        ServerUnderTest.start(BenchOptions.server(), options.workDirectory("lab"))) {
      LabBench bench = new LabBench(server, directories);
      if (only != Part.INCIDENTS) {
        sections.add(
            bench.rootCauses(
                CaseFile.create(options.keptDirectory(CaseFile.DIRECTORY), name), name));
      }
      if (only != Part.CAUSES) {
        sections.add(bench.incidents(drift));
      }
    }
    sections.removeIf(section -> section.figures().isEmpty());
    options.write(name, "Fault lab", environment, sections);
    return 0;
  }
}

package io.heliograph.evaluation;

import io.heliograph.api.v1.LabelledCause;
import io.heliograph.bench.BenchOptions;
import io.heliograph.bench.cause.CaseFile;
import io.heliograph.bench.cause.RankingValidation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Fits and validates the ranking of root causes. */
@Command(
    name = "fit-ranking",
    description =
        "Fits the ranking of root causes to labelled analyses, and validates it on each system.",
    mixinStandardHelpOptions = true)
final class FitRankingCommand implements Callable<Integer> {

  @Mixin private BenchOptions options = new BenchOptions(Evaluation.RESULTS);

  @Parameters(
      paramLabel = "FILE",
      description =
          "files of heliograph backtest --causes, in addition to the cases that root-cause and lab have left")
  private List<Path> files = List.of();

  @Override
  public Integer call() throws Exception {
    List<LabelledCause> cases = new ArrayList<>();
    try (Stream<Path> left = Files.list(options.keptDirectory(CaseFile.DIRECTORY))) {
      for (Path file : Stream.concat(left.sorted(), files.stream()).toList()) {
        cases.addAll(CaseFile.read(file));
      }
    }
    List<LabelledCause> usable =
        cases.stream().filter(one -> one.getRootCause().getRankingVersion() > 0).toList();
    if (usable.stream().map(LabelledCause::getSystem).distinct().count() < 2) {
      System.err.println(
          "the labelled analyses are from fewer than two systems; run bench root-cause and bench lab first, or pass files");
      return 1;
    }
    String data =
        "%d labelled analyses of ranking versions %s; %d without terms were skipped"
            .formatted(
                usable.size(),
                usable.stream()
                    .map(one -> one.getRootCause().getRankingVersion())
                    .distinct()
                    .sorted()
                    .toList(),
                cases.size() - usable.size());
    options.write(
        "root-cause-fit",
        "Fitted ranking of root causes",
        options.runEnvironment(data),
        new RankingValidation(usable).sections());
    return 0;
  }
}

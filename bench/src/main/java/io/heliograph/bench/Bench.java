package io.heliograph.bench;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The benchmark program, with one subcommand per benchmark. */
@Command(
    name = "heliograph bench",
    description = "Runs benchmarks and writes the results to bench/results.",
    mixinStandardHelpOptions = true,
    subcommands = {
      MicroCommand.class,
      IngestCommand.class,
      RegressionCommand.class,
      HistoryCommand.class,
      KafkaCommand.class,
      ShardsCommand.class,
      StartCommand.class,
      WarmUpCommand.class,
      SeriesCommand.class,
      TraceBenchCommand.class,
      CorrelateBenchCommand.class,
      ExplainBenchCommand.class,
      GrowthCommand.class,
      HostileCommand.class,
      QueriesCommand.class,
      YearCommand.class,
      FullLoadCommand.class,
      DashboardCommand.class,
      ServicePagesCommand.class,
      RemoteWriteCommand.class,
      TransferCommand.class,
      DetectionBenchCommand.class,
      GaugesCommand.class,
      PatternsBenchCommand.class,
      RootCauseBenchCommand.class,
      FitRankingCommand.class,
      LabCommand.class,
      AllCommand.class,
      ReadmeCommand.class
    })
public final class Bench {

  private Bench() {}

  /** Runs one command and exits. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true);
  }
}

package io.heliograph.bench;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command {@code bench}, with one subcommand per benchmark. */
@Command(
    name = "heliograph bench",
    description = "Runs benchmarks and writes the results to bench/results or evaluation/results.",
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
      TraceBenchCommand.class,
      CorrelateBenchCommand.class,
      ExplainBenchCommand.class,
      GrowthCommand.class,
      HostileCommand.class,
      QueriesCommand.class,
      KubernetesCommand.class,
      YearCommand.class,
      FullLoadCommand.class,
      DashboardCommand.class,
      PagesCommand.class,
      FirmCommand.class,
      RemoteWriteCommand.class,
      TransferCommand.class,
      AllCommand.class,
      ReadmeCommand.class
    })
public final class Bench {

  private Bench() {}

  /** Returns the benchmarks of this module, followed by the given picocli commands. */
  public static CommandLine commandLine(Object... moreCommands) {
    CommandLine bench = new CommandLine(new Bench());
    for (Object command : moreCommands) {
      bench.addSubcommand(command);
    }
    return bench.setCaseInsensitiveEnumValuesAllowed(true);
  }
}

package io.heliograph.bench;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command {@code bench}, with one subcommand per benchmark. */
@Command(
    name = "heliograph bench",
    description = "Runs benchmarks and writes the results to bench/results or evaluation/results.",
    mixinStandardHelpOptions = true,
    subcommands = {
      QueriesCommand.class,
      KubernetesCommand.class,
      PagesCommand.class,
      FullLoadCommand.class,
      FirmCommand.class,
      RegressionCommand.class,
      InterfacesCommand.class,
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

package io.heliograph.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the benchmarks that take minutes, in sequence. Excludes growth, which takes hours. */
@Command(
    name = "all",
    description = "start, ingest, trace, explain and jmh, each with its default options.",
    mixinStandardHelpOptions = true)
final class AllCommand implements Callable<Integer> {

  private static final List<String> COMMANDS =
      List.of("start", "ingest", "trace", "explain", "jmh");

  @Option(names = "--quick", description = "smoke test with little data and short phases")
  private boolean isQuick;

  @Override
  public Integer call() {
    for (String command : COMMANDS) {
      List<String> arguments = new ArrayList<>(List.of(command));
      if (isQuick) {
        arguments.add("--quick");
      }
      int status = Bench.commandLine().execute(arguments.toArray(String[]::new));
      if (status != 0) {
        return status;
      }
    }
    return 0;
  }
}

package io.heliograph.bench;

import io.heliograph.bench.interfaces.InterfaceBench;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.server.ServerUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Times each query interface on a small and a large result. */
@Command(
    name = "interfaces",
    description =
        "gRPC, native HTTP, the compatible APIs and the CLI, each on a small and a large result.",
    mixinStandardHelpOptions = true)
final class InterfacesCommand implements Callable<Integer> {

  private static final Duration PERIOD = Duration.ofSeconds(4);

  @Mixin private BenchOptions options = new BenchOptions();

  @Override
  public Integer call() throws Exception {
    RunEnvironment environment = options.runEnvironment("otlpload, seed " + options.seed());
    Path directory = options.workDirectory("interfaces");
    try (ServerUnderTest server =
        ServerUnderTest.start(BenchOptions.server(), directory, InterfaceBench.SETTINGS)) {
      options.write(
          "interfaces",
          "Each query interface on a small and a large result",
          environment,
          InterfaceBench.run(
              server,
              BenchOptions.cli(),
              options.otlpload(),
              options.seed(),
              directory.resolve("requests"),
              options.isQuick() ? Duration.ZERO : PERIOD));
    }
    return 0;
  }
}

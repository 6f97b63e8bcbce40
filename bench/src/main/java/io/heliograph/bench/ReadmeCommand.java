package io.heliograph.bench;

import io.heliograph.bench.result.ReadmeTable;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Regenerates the README's performance table without measuring. */
@Command(
    name = "readme",
    description = "Regenerates the performance table in README.md from bench/results.",
    mixinStandardHelpOptions = true)
final class ReadmeCommand implements Callable<Integer> {

  @Override
  public Integer call() throws IOException {
    ReadmeTable.update(BenchOptions.root());
    return 0;
  }
}

package io.heliograph.bench.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The Go program that makes the data sets which the peers were measured with. */
public final class Otlpload {

  private Otlpload() {}

  /** The folder of its sources in the clone {@code root}; empty if Go is not installed. */
  public static Optional<Path> find(Path root) {
    Path sources = root.resolve("bench/otlpload");
    boolean isUsable = Files.exists(sources.resolve("main.go")) && Programs.isOnPath("go");
    return isUsable ? Optional.of(sources) : Optional.empty();
  }

  static void generate(Path sources, Path directory, DataSetSize size, long seed)
      throws IOException, InterruptedException {
    Path program = directory.resolve("otlpload");
    run(sources, List.of("go", "build", "-o", program.toString(), "."));
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "gen",
                "-seed=" + seed,
                "-traces=" + size.traces(),
                "-logs=" + size.logRecords(),
                "-series=" + size.series(),
                "-samples-per-series=" + size.pointsOfSeries(),
                "-out=" + directory));
    if (size.requestItems().isPresent()) {
      int items = size.requestItems().getAsInt();
      command.add("-batch=" + items);
      command.add("-metric-batch=" + items);
      command.add("-batch-delay=" + DataSet.SPAN.toSeconds() + "s");
    }
    run(sources, command);
  }

  private static void run(Path directory, List<String> command)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    int status = process.waitFor();
    if (status != 0) {
      throw new IOException(command.getFirst() + ": exit status " + status + " (expected: 0)");
    }
  }
}

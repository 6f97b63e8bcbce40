package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.pages.Chromium;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.IdleMachine;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.ReadmeTable;
import io.heliograph.bench.result.Result;
import io.heliograph.bench.result.ResultFiles;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options that all commands take, and their directories. Filled by picocli, then confined to
 * one thread.
 */
public final class BenchOptions {

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  @Option(names = "--quick", description = "smoke test with little data and short phases")
  private boolean isQuick;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "seed of the data set (${DEFAULT-VALUE})")
  private long seed;

  @Option(
      names = "--results",
      paramLabel = "DIR",
      description =
          "where results are written (bench/results or evaluation/results; bench/target/results for a quick or partial run, or with --no-wait)")
  private @Nullable Path results;

  @Option(
      names = "--work",
      paramLabel = "DIR",
      description = "data directory, on the disk under test (bench/target/bench)")
  private @Nullable Path work;

  @Option(
      names = "--third-party",
      paramLabel = "DIR",
      description = "third-party data sets, as CONTRIBUTING.md lists them")
  private @Nullable Path thirdParty;

  @Option(names = "--no-wait", description = "start even if the machine is busy")
  private boolean skipsWait;

  private final String publishedResults;
  private boolean isPartial;

  BenchOptions() {
    this(ReadmeTable.RESULTS);
  }

  /** Takes the directory of published results, relative to the repository's root. */
  public BenchOptions(String publishedResults) {
    this.publishedResults = publishedResults;
  }

  public boolean isQuick() {
    return isQuick;
  }

  public long seed() {
    return seed;
  }

  static Path root() {
    return Path.of(System.getProperty("heliograph.root", "."));
  }

  /** Reads the server's command line from the file that the launcher wrote. */
  public static ServerCommandLine server() throws IOException {
    return new ServerCommandLine(launcherCommand("server"));
  }

  /** Reads the CLI's command line, without a subcommand, from the file that the launcher wrote. */
  static List<String> cli() throws IOException {
    return launcherCommand("cli");
  }

  private static List<String> launcherCommand(String program) throws IOException {
    String file = System.getProperty("heliograph.bench." + program + "-command");
    if (file == null) {
      throw new IllegalStateException("no " + program + " command: run with ./heliograph bench");
    }
    return Files.readAllLines(Path.of(file));
  }

  /** Returns an empty directory with this name, on the disk under test. */
  public Path workDirectory(String name) throws IOException {
    Path directory = keptDirectory(name);
    DirectoryTree.delete(directory);
    return Files.createDirectories(directory);
  }

  /** Returns the work directory with this name, keeping the files of an earlier run. */
  public Path keptDirectory(String name) throws IOException {
    Path base = work == null ? root().resolve("bench/target/bench") : work;
    return Files.createDirectories(base.toAbsolutePath().resolve(name));
  }

  /** Builds otlpload. */
  Otlpload otlpload() throws IOException, InterruptedException {
    Path sources =
        Otlpload.find(root())
            .orElseThrow(() ->
                new IOException("cannot build bench/otlpload: install Go and put it on the PATH"));
    return Otlpload.build(sources, workDirectory("otlpload"));
  }

  /** Returns a browser that keeps its screenshots in the work directory NAME-screenshots. */
  Chromium chromium(String name) throws IOException {
    return new Chromium(root().resolve("ui"), keptDirectory(name + "-screenshots"));
  }

  /** The directory of third-party data sets, if one was given. */
  public Optional<Path> thirdParty() {
    return Optional.ofNullable(thirdParty).map(Path::toAbsolutePath);
  }

  /** Generates a data set, with timestamps that end now. */
  DataSet dataSet(DataSetSize size) throws IOException, InterruptedException {
    // Wait before the timestamps are fixed, or a long wait would make the data old.
    awaitIdleMachine();
    return DataSet.make(otlpload(), workDirectory("data"), size, seed);
  }

  /** Waits until the machine is idle, and captures the environment of a run that starts then. */
  public RunEnvironment runEnvironment(String data) throws IOException, InterruptedException {
    awaitIdleMachine();
    List<String> arguments =
        command == null ? List.of() : command.root().commandLine().getParseResult().originalArgs();
    return RunEnvironment.now("./heliograph bench " + String.join(" ", arguments), data);
  }

  private void awaitIdleMachine() throws IOException, InterruptedException {
    if (!isQuick && !skipsWait) {
      IdleMachine.await();
    }
  }

  /**
   * Marks the run as covering only part of a benchmark, so that it replaces no published result.
   */
  public void markPartial() {
    isPartial = true;
  }

  /** Writes a result's two files, prints the Markdown, and updates the README's table. */
  public void write(
      String name, String title, RunEnvironment runEnvironment, List<Section> sections)
      throws IOException {
    String shownTitle = isQuick ? title + " (quick: not to be quoted)" : title;
    Result result = new Result(name, shownTitle, runEnvironment, sections);
    ResultFiles.write(result, results());
    System.out.println(ResultFiles.markdown(result));
    System.err.println("written: " + results().resolve(name + ".md"));
    if (results().equals(root().resolve(ReadmeTable.RESULTS))) {
      ReadmeTable.update(root());
    }
  }

  private Path results() {
    if (results != null) {
      return results;
    }
    return root()
        .resolve(isQuick || skipsWait || isPartial ? "bench/target/results" : publishedResults);
  }
}

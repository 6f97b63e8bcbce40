package io.heliograph.bench.result;

import io.heliograph.bench.process.ProcFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The environment of a benchmark run. Immutable.
 *
 * @param facts the properties, in display order
 */
public record RunEnvironment(List<Fact> facts) {

  private static final int MIB = 1 << 20;

  /** A named property of the environment. */
  public record Fact(String name, String value) {}

  public RunEnvironment {
    facts = List.copyOf(facts);
  }

  /**
   * Captures the current machine, JVM and commit.
   *
   * @param commandLine the benchmark's command line
   * @param data the generator of the input data; empty if there is none
   */
  public static RunEnvironment now(String commandLine, String data)
      throws IOException, InterruptedException {
    List<Fact> facts = new ArrayList<>();
    facts.add(new Fact("command", commandLine));
    facts.add(new Fact("date", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
    facts.add(new Fact("commit", commit()));
    facts.add(new Fact("CPU", ProcFile.field("/proc/cpuinfo", "model name")));
    facts.add(new Fact("cores", "" + Runtime.getRuntime().availableProcessors()));
    facts.add(new Fact("memory", memory()));
    facts.add(
        new Fact("kernel", System.getProperty("os.name") + " " + System.getProperty("os.version")));
    facts.add(new Fact("JDK", System.getProperty("java.vendor") + " " + Runtime.version()));
    facts.add(new Fact("load average before", ProcFile.firstWord("/proc/loadavg")));
    if (!data.isEmpty()) {
      facts.add(new Fact("data", data));
    }
    return new RunEnvironment(facts);
  }

  /** Returns a fact's value, or "unknown". */
  String fact(String name) {
    return facts.stream()
        .filter(fact -> fact.name().equals(name))
        .map(Fact::value)
        .findFirst()
        .orElse("unknown");
  }

  private static String memory() {
    return ProcFile.bytes("/proc/meminfo", "MemTotal").stream()
        .mapToObj(bytes -> bytes / MIB + " MiB")
        .findFirst()
        .orElse("unknown");
  }

  /**
   * Returns the commit, marked as dirty if the clone has changes outside the results and the
   * README.
   */
  private static String commit() throws IOException, InterruptedException {
    if (!Files.exists(root().resolve(".git"))) {
      return "unknown";
    }
    String commit = git("rev-parse", "--short=12", "HEAD");
    String changes =
        git(
            "status",
            "--porcelain",
            "--",
            ".",
            ":!bench/results",
            ":!evaluation/results",
            ":!README.md");
    return commit + (changes.isEmpty() ? "" : "-dirty");
  }

  private static Path root() {
    return Path.of(System.getProperty("heliograph.root", "."));
  }

  /** Git's output; "unknown" if it fails. */
  private static String git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    Process git =
        new ProcessBuilder(command)
            .directory(root().toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    return git.waitFor() == 0 ? text : "unknown";
  }
}

package io.heliograph.bench.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A Heliograph or peer process under measurement. Its output goes to a file. Closing requests a
 * graceful stop, and kills the process after a timeout. Confined to one thread.
 */
public final class MeasuredProcess implements AutoCloseable {

  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration IDLE_PERIOD = Duration.ofSeconds(5);
  private static final Duration IDLE_CPU = Duration.ofMillis(250);

  private final Process process;
  private final List<String> command;
  private final Path output;

  private MeasuredProcess(Process process, List<String> command, Path output) {
    this.command = List.copyOf(command);
    this.process = process;
    this.output = output;
  }

  /** Starts a command; standard output and error go to {@code output}. */
  public static MeasuredProcess start(List<String> command, Path output) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.to(output.toFile()))
            .start();
    return new MeasuredProcess(process, command, output);
  }

  /** Starts the same command again. Its output goes to a file beside the first. */
  public MeasuredProcess startAgain() throws IOException {
    return start(command, Path.of(output + ".next"));
  }

  public long pid() {
    return process.pid();
  }

  /**
   * Checks that the process is running.
   *
   * @throws IllegalStateException if the process has exited; the message contains its output
   */
  public void requireAlive() throws IOException {
    if (!process.isAlive()) {
      throw new IllegalStateException(
          "the process exited with status "
              + process.exitValue()
              + ": "
              + Files.readString(output));
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Waits for the process to exit, and returns its output.
   *
   * @throws IOException if its exit status is not 0
   */
  public String awaitOutput() throws IOException, InterruptedException {
    int status = process.waitFor();
    String text = Files.readString(output);
    if (status != 0) {
      throw new IOException("the process exited with status " + status + ": " + text);
    }
    return text;
  }

  /** CPU time since it started. */
  public long cpuNanos() {
    List<String> stat = ProcFile.lines(Path.of("/proc", "" + pid(), "stat"));
    return stat.isEmpty()
        ? process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos()
        : ProcFile.cpuNanos(stat.getFirst());
  }

  /** The CPU time of the live threads of the JIT compilers, which are busiest after startup. */
  public long compilingNanos() {
    try (Stream<Path> threads = Files.list(Path.of("/proc", "" + pid(), "task"))) {
      return threads
          .flatMap(thread -> ProcFile.lines(thread.resolve("stat")).stream().limit(1))
          .filter(stat -> ProcFile.command(stat).matches("C[12] Compiler.*"))
          .mapToLong(ProcFile::cpuNanos)
          .sum();
    } catch (NoSuchFileException | NotDirectoryException e) {
      return 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The CPU time without JIT compilation. */
  public long workNanos() {
    return cpuNanos() - compilingNanos();
  }

  /** Waits until it has stopped indexing, merging and compiling. Returns false after a timeout. */
  public boolean awaitIdle(Duration timeout) throws InterruptedException {
    for (long i = 0; i < timeout.dividedBy(IDLE_PERIOD); i++) {
      long before = cpuNanos();
      Thread.sleep(IDLE_PERIOD);
      if (cpuNanos() - before < IDLE_CPU.toNanos()) {
        return true;
      }
    }
    return false;
  }

  /** Waits for at most ten minutes, and warns if the process is still busy then. */
  public void awaitIdle() throws InterruptedException {
    if (!awaitIdle(Duration.ofMinutes(10))) {
      System.err.println(
          "warning: the process that writes to "
              + output
              + " is still busy after 10 minutes; the next measurement includes that work");
    }
  }

  /** Returns the current anonymous RSS, which excludes mapped files. */
  public double anonymousMegabytes() {
    return megabytes("RssAnon");
  }

  /** Returns NaN if the operating system does not report the field. */
  private double megabytes(String field) {
    OptionalLong bytes = ProcFile.bytes("/proc/" + pid() + "/status", field);
    return bytes.isPresent() ? bytes.getAsLong() / 1e6 : Double.NaN;
  }

  /** Stops the process and waits for it to exit. */
  public void stop() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      kill();
    }
  }

  /** Ends the process at once, as a crash does. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() {
    try {
      stop();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}

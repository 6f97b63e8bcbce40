package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** A running program of {@code testing/emitters}. Confined to one thread. */
final class EmitterProcess implements AutoCloseable {

  private final Process process;
  private final Path output;

  private EmitterProcess(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  /**
   * Starts a program without this process's environment, in which variables could select a proxy, a
   * sampler or a resource detector.
   *
   * @param endpoint the base URL of OTLP over HTTP
   */
  static EmitterProcess start(Path directory, String service, String endpoint, List<String> command)
      throws IOException {
    Path output = directory.resolve(service + ".out");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().clear();
    builder.environment().put("OTEL_SERVICE_NAME", service);
    builder.environment().put("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint);
    // A timer would split the exports at random, even between two nested server spans. Without
    // flags, span metrics count both of those; see docs/collector.md.
    builder.environment().put("OTEL_BSP_SCHEDULE_DELAY", "600000");
    return new EmitterProcess(builder.start(), output);
  }

  /** Waits until the program prints that it listens. */
  void awaitReady() throws IOException {
    awaitReady(() -> Files.readAllLines(output).contains("ready"));
  }

  void awaitReady(Callable<Boolean> isReady) throws IOException {
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> !process.isAlive() || isReady.call());
    assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
  }

  /** Closes the program's standard input, and waits until it has exported its data and exited. */
  void finish() throws IOException, InterruptedException {
    process.getOutputStream().close();
    assertThat(process.waitFor()).as(Files.readString(output)).isZero();
  }

  /** The same for a program that waits for a signal. */
  void terminate() throws IOException, InterruptedException {
    Programs.signal(process, "TERM");
    finish();
  }

  /** Kills the program. */
  @Override
  public void close() {
    var _ = process.destroyForcibly().onExit().join();
  }
}

package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A running OpenTelemetry Collector. Confined to one thread. */
final class CollectorProcess implements AutoCloseable {

  private final Process process;
  private final Path output;

  private CollectorProcess(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  /** The Collector's executable. Skips the test if it is not installed. */
  static Path program() {
    return Programs.installed("otelcol-contrib", "otelcol");
  }

  /**
   * Runs a shell script in {@code directory}, and waits until the Collector is ready.
   *
   * @param script ends with a line that runs {@code otelcol-contrib}
   */
  static CollectorProcess start(Path directory, String script) throws IOException {
    Path output = directory.resolve("collector.out");
    Process process =
        new ProcessBuilder(
                "sh",
                "-ec",
                script.replace("\notelcol-contrib ", "\nexec \"$0\" "),
                program().toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    CollectorProcess collector = new CollectorProcess(process, output);
    try {
      collector.awaitOutput("Everything is ready");
      return collector;
    } catch (RuntimeException | AssertionError e) {
      collector.close();
      throw e;
    }
  }

  /** Waits until the Collector has logged {@code text}. */
  void awaitOutput(String text) throws IOException {
    await().atMost(TIMEOUT).until(() -> !process.isAlive() || output().contains(text));
    assertThat(output()).contains(text);
  }

  String output() throws IOException {
    return Files.readString(output);
  }

  /** Stops the Collector gracefully, so that it exports the data in its memory. */
  void stop() throws IOException, InterruptedException {
    process.destroy();
    assertThat(process.waitFor()).as(output()).isZero();
  }

  /** Kills the Collector. */
  @Override
  public void close() {
    var _ = process.destroyForcibly().onExit().join();
  }
}
